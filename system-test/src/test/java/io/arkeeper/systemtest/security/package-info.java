/** TLS, logins, the audit log and the production values. */
package io.arkeeper.systemtest.security;
