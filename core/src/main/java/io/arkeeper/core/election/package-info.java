/** The record that an ensemble keeps outside its volumes, and which votes a member counts once it has read it. */
package io.arkeeper.core.election;
