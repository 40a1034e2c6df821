/** Applications that share an ensemble, and clients that send every kind of request for the paths of others. */
package io.arkeeper.systemtest.applications;
