/**
 * The record of which test classes ran, and how they ended. {@code scripts/test} judges a tier by it, and
 * {@code scripts/verify-release} resumes from it. A record is a folder with one folder for each step, which has one
 * file for each run of a class.
 */
@NullMarked
package io.arkeeper.testing.outcomes;

import org.jspecify.annotations.NullMarked;
