/** TLS, logins, network policies and RBAC. */
package io.arkeeper.systemtest.kube.security;
