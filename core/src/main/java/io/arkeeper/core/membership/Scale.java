package io.arkeeper.core.membership;

/** How many pods Kubernetes wants: the {@code replicas} of the members' StatefulSet. */
public sealed interface Scale {

    /** @param count never negative; not necessarily a size an ensemble can have */
    record Replicas(int count) implements Scale {}

    /** The StatefulSet was deleted: the release is being uninstalled. */
    record Deleted() implements Scale {}

    /** Kubernetes cannot be asked, or refuses permanently. The mounted ConfigMap applies instead. */
    record Unknown(String reason) implements Scale {}

    /** No answer this time; the next attempt may get one. No member is removed meanwhile. */
    record Unanswered(String reason) implements Scale {}
}
