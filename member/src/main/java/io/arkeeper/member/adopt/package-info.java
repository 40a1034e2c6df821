/** The member's part of {@code arkeeper adopt}: it watches and follows an old ensemble, and switches on an order. */
package io.arkeeper.member.adopt;
