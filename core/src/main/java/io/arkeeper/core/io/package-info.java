/**
 * Handling of files and TLS sockets that member, bundle and command share. The rest of {@code core} decides without
 * input and output, and must not use this package.
 */
package io.arkeeper.core.io;
