/** Why an ensemble is not healthy, and what to do. */
package io.arkeeper.cli.kube.doctor;
