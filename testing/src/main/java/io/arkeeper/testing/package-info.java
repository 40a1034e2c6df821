/** Fixtures for the tests of all modules. */
package io.arkeeper.testing;
