/** The HTTP client for the small requests that a member sends. */
package io.arkeeper.member.net;
