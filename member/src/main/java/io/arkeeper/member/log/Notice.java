package io.arkeeper.member.log;

import io.arkeeper.core.membership.MembershipStep;
import io.arkeeper.core.membership.MembershipStep.Change;

/**
 * What a member reports as an Event in Kubernetes.
 *
 * @param reason one word in camel case, by which users filter Events
 */
public record Notice(boolean isWarning, String reason, String message) {

    public static Notice warning(String reason, String message) {
        return new Notice(true, reason, message);
    }

    public static Notice of(Change change) {
        String reason = switch (change) {
            case MembershipStep.Add _ -> "MemberAdded";
            case MembershipStep.Remove _ -> "MemberRemoved";
        };
        return new Notice(false, reason, change.reason());
    }
}
