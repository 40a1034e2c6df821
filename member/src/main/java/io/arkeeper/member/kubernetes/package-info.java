/** What a member does in Kubernetes: it reads the StatefulSets of its own release, and, if it may, creates Events and marks pods as not ready. */
package io.arkeeper.member.kubernetes;
