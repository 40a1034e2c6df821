/** Views of single Kubernetes objects, and of values in them such as quantities and selectors. */
package io.arkeeper.cli.kube.objects;
