/** The search for secrets in everything that members write. */
package io.arkeeper.systemtest.secrets;
