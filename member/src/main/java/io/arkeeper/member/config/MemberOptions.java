package io.arkeeper.member.config;

import io.arkeeper.core.Failover;
import io.arkeeper.core.MemberProperties;
import io.arkeeper.member.log.LogFormat;
import io.arkeeper.member.log.LogLevel;

/**
 * The chart's values for the member itself. Those for the embedded server are in {@link io.arkeeper.core.ZooCfg}.
 *
 * @param events whether changes of the membership are reported as Events in Kubernetes
 * @param markUnreachable whether the leader marks the pods of unreachable members as not ready
 */
public record MemberOptions(
        LogLevel logLevel, LogFormat logFormat, boolean events, boolean markUnreachable, Failover failover) {

    public static MemberOptions read(MemberProperties given) {
        return new MemberOptions(
                given.choice("logLevel", LogLevel.INFO),
                given.choice("logFormat", LogFormat.TEXT),
                given.truth("events", false),
                given.truth("markUnreachable", false),
                Failover.read(given));
    }
}
