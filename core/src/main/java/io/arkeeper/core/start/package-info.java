/** What a member does at its start, and when a leader must give way: the rules for forming and identity, put together. */
package io.arkeeper.core.start;
