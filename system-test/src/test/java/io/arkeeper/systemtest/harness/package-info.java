/** Starts, stops and watches ensembles of real members, for the tests of all other packages. */
package io.arkeeper.systemtest.harness;
