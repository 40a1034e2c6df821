/** How clients' connections outlive an election. {@code HoldLimit} has the proof that this hides no expiry. */
package io.arkeeper.member.server.hold;
