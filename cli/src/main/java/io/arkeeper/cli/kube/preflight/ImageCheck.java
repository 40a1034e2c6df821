package io.arkeeper.cli.kube.preflight;

import io.arkeeper.cli.kube.preflight.Check.Fail;
import io.arkeeper.cli.kube.preflight.Check.Ok;
import io.arkeeper.cli.kube.preflight.Check.Warn;
import io.arkeeper.cli.kube.preflight.ClusterFacts.Node;
import io.arkeeper.cli.text.ShortList;
import java.util.List;

/** Checks whether nodes have the image, or can pull it. */
final class ImageCheck {

    private static final String SUBJECT = "image";
    private static final String IF_NODES_PULL = "go on if the nodes can pull it, and otherwise load it onto them first";
    private static final String UNLISTED =
            "a node lists only its largest images; `crictl images` on the node shows all";

    private ImageCheck() {}

    static Check of(Requirements needs, ClusterFacts facts) {
        List<Node> usable = UsableNodes.of(needs, facts).usable();
        List<Node> lacking = usable.stream()
                .filter(node -> !node.images().contains(PodImage.full(needs.image())))
                .toList();
        List<String> without = lacking.stream().map(Node::name).toList();
        boolean mayBePresent = !lacking.isEmpty()
                && lacking.stream().noneMatch(Node::listsAllImages)
                && !needs.pullPolicy().equals("Always");
        List<String> secrets = needs.pullSecrets().stream()
                .filter(secret -> !facts.secrets().contains(secret))
                .toList();
        if (!secrets.isEmpty()) {
            return new Fail(
                    SUBJECT,
                    "the pull secret %s is not in namespace %s; create it"
                            .formatted(String.join(", ", secrets), facts.namespace()));
        }
        if (!usable.isEmpty() && without.isEmpty() && !needs.pullPolicy().equals("Always")) {
            return new Ok(SUBJECT, "%s is on every node".formatted(needs.image()));
        }
        if (needs.pullPolicy().equals("Never")) {
            return never(
                    needs.image(),
                    lacking.stream()
                            .filter(Node::listsAllImages)
                            .map(Node::name)
                            .toList(),
                    without);
        }
        String where = usable.isEmpty() || needs.pullPolicy().equals("Always") ? "every node" : ShortList.of(without);
        String sentence = "%s will be pulled on %s from %s"
                .formatted(needs.image(), where, PodImage.of(needs.image()).host());
        Check check = facts.inRegistry()
                .map(answer -> pulled(sentence, answer))
                .orElseGet(() -> new Warn(
                        SUBJECT, "%s, which cannot be checked from here; %s".formatted(sentence, IF_NODES_PULL)));
        return check instanceof Fail && mayBePresent
                ? new Warn(SUBJECT, "%s; or it is on the nodes already: %s".formatted(check.sentence(), UNLISTED))
                : check;
    }

    private static Check never(String image, List<String> missing, List<String> unlisted) {
        if (!missing.isEmpty()) {
            return new Fail(
                    SUBJECT,
                    "%s is not on %s and imagePullPolicy is Never; load it there"
                            .formatted(image, ShortList.of(missing)));
        }
        return unlisted.isEmpty()
                ? new Warn(
                        SUBJECT,
                        "imagePullPolicy is Never, and which images nodes have is not known; load %s onto all"
                                .formatted(image))
                : new Warn(
                        SUBJECT,
                        "imagePullPolicy is Never, and %s do not list %s: %s"
                                .formatted(ShortList.of(unlisted), image, UNLISTED));
    }

    private static Check pulled(String sentence, ImageAnswer answer) {
        return switch (answer) {
            case ImageAnswer.There there ->
                new Ok(SUBJECT, sentence + ", which has it and allows the pull, as seen from here");
            case ImageAnswer.Missing missing ->
                new Fail(
                        SUBJECT,
                        sentence + ", which does not have it; push it there, or set image.repository and image.tag");
            case ImageAnswer.Withheld withheld ->
                new Warn(
                        SUBJECT,
                        "%s, which has it but does not allow the pull now (%s); members start only once its policy is met"
                                .formatted(sentence, withheld.reason()));
            case ImageAnswer.NeedsLogin login ->
                new Warn(
                        SUBJECT,
                        sentence
                                + ", which needs a login that no pull secret has; unless the nodes have their own,"
                                + " create a pull secret and name it in imagePullSecrets");
            case ImageAnswer.Refused refused ->
                new Fail(
                        SUBJECT,
                        "%s, which rejected the credentials of pull secret %s; create that again, or check that the project exists and allows this login"
                                .formatted(sentence, refused.secret()));
            case ImageAnswer.Unknown unknown ->
                new Warn(
                        SUBJECT,
                        "%s, which cannot be checked from here: %s; %s"
                                .formatted(sentence, unknown.why(), IF_NODES_PULL));
        };
    }
}
