/** What a member does in Kubernetes: it reads the StatefulSets of its own release and the PVCs of another chart, and, if it may, creates Events and marks pods as not ready. */
package io.arkeeper.member.kubernetes;
