/** Reads and writes the record that an ensemble keeps outside its volumes. */
@NullMarked
package io.arkeeper.member.record;

import org.jspecify.annotations.NullMarked;
