/** Values of the chart that only a real cluster can show. */
package io.arkeeper.systemtest.kube.chart;
