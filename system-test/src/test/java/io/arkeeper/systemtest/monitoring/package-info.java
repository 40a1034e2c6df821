/** Metrics, alerts and monitoring agents. */
package io.arkeeper.systemtest.monitoring;
