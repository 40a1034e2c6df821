/**
 * The phases before the server starts: checking the volume, finding the configuration, waiting for the own name. A new reason to wait before the start is a class here, which {@code Member.run()} calls and which enters its {@code MemberState}.
 */
package io.arkeeper.member.start;
