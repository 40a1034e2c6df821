package io.arkeeper.cli.kube.preflight;

import io.arkeeper.cli.kube.preflight.Check.Fail;
import io.arkeeper.cli.kube.preflight.Check.Ok;
import io.arkeeper.cli.kube.preflight.Check.Warn;
import io.arkeeper.cli.kube.preflight.ClusterFacts.Node;
import io.arkeeper.cli.text.Plural;
import io.arkeeper.cli.text.ShortList;
import java.util.List;

/** Checks whether there is a node for each member. */
final class NodesCheck {

    private static final String SUBJECT = "nodes";

    private NodesCheck() {}

    static Check of(UsableNodes places) {
        if (places.all().isEmpty()) {
            return new Warn(SUBJECT, "you may not list nodes, so it is unknown whether there is one for each member");
        }
        List<Node> nodes = places.all().get();
        List<Node> usable = places.usable();
        Requirements needs = places.needs();
        String others = ShortList.of(nodes.stream()
                .flatMap(node -> places.unusable(node).map(why -> node.name() + " " + why).stream())
                .toList());
        String sentence = "%d of %s can take members%s"
                .formatted(usable.size(), Plural.of(nodes.size(), "node"), others.isEmpty() ? "" : " (" + others + ")");
        if (usable.size() >= needs.nodes()) {
            return new Ok(SUBJECT, sentence);
        }
        if (usable.isEmpty()) {
            return new Fail(SUBJECT, sentence + "; correct those nodes, or add one");
        }
        return needs.oneNodeEach()
                ? new Fail(
                        SUBJECT,
                        "%s, %s=%d with antiAffinity=hard need %d; %sadd nodes or set antiAffinity=soft"
                                .formatted(
                                        sentence,
                                        needs.observers() > needs.servers() ? "observers" : "servers",
                                        needs.nodes(),
                                        needs.nodes(),
                                        others.isEmpty() ? "" : "correct those nodes, "))
                : new Warn(
                        SUBJECT,
                        "%s, so members share nodes; the loss of one node may cost the majority".formatted(sentence));
    }
}
