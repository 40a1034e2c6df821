package io.arkeeper.core.adopt;

import io.arkeeper.core.report.SwitchOrder;
import java.util.List;

/** What the command does next for the switch. */
public sealed interface SwitchStep {
    /** The old ensemble has not ended. */
    record AwaitOld(String reason) implements SwitchStep {}

    /** A new member is not ready for the next step. */
    record AwaitMembers(String reason) implements SwitchStep {}

    /** Only the user can make the switch safe. */
    record Refuse(String reason) implements SwitchStep {}

    record Hold(List<String> pods) implements SwitchStep {}

    /** @param pods those that answer and have not got the order yet; may be none */
    record Switch(SwitchOrder order, List<String> pods) implements SwitchStep {}
}
