package io.arkeeper.cli.kube.preflight;

import static io.arkeeper.cli.kube.preflight.Facts.check;
import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.cli.kube.preflight.Check.Fail;
import io.arkeeper.cli.kube.preflight.Check.Ok;
import io.arkeeper.cli.kube.preflight.Check.Warn;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ImageCheckTest {

    @Test
    void anImageThatIsOnNoNode() {
        Facts facts = new Facts();

        assertThat(check("image", facts, "zookeeper:1\n", "zookeeper:2\n"))
                .isEqualTo(new Warn(
                        "image",
                        "arkeeper/zookeeper:2 will be pulled on node1, node2, node3 from docker.io, which cannot be checked"
                                + " from here; go on if the nodes can pull it, and otherwise load it onto them first"));
        assertThat(check("image", facts, "zookeeper:1\n", "zookeeper:2\n", "IfNotPresent", "Never"))
                .isEqualTo(
                        new Fail(
                                "image",
                                "arkeeper/zookeeper:2 is not on node1, node2, node3 and imagePullPolicy is Never; load it there"));
    }

    private static Check inRegistry(ImageAnswer answer) {
        Facts facts = new Facts();
        facts.inRegistry = Optional.of(answer);
        return check("image", facts, "image: arkeeper/", "image: registry.example/arkeeper/");
    }

    @Test
    void whatTheRegistrySaysOfTheImage() {
        String pulled =
                "registry.example/arkeeper/zookeeper:1 will be pulled on node1, node2, node3 from registry.example";

        assertThat(inRegistry(new ImageAnswer.There()))
                .isEqualTo(new Ok("image", pulled + ", which has it and allows the pull, as seen from here"));
        assertThat(inRegistry(new ImageAnswer.Missing()))
                .isEqualTo(new Fail(
                        "image",
                        pulled + ", which does not have it; push it there, or set image.repository and image.tag"));
        assertThat(inRegistry(new ImageAnswer.Withheld("412: not scanned")))
                .isEqualTo(
                        new Warn(
                                "image",
                                pulled
                                        + ", which has it but does not allow the pull now (412: not scanned); members start only once its policy is met"));
        assertThat(inRegistry(new ImageAnswer.NeedsLogin()))
                .isEqualTo(new Warn(
                        "image",
                        pulled
                                + ", which needs a login that no pull secret has; unless the nodes have their own,"
                                + " create a pull"
                                + " secret and name it in imagePullSecrets"));
        assertThat(inRegistry(new ImageAnswer.Refused("harbor")))
                .isEqualTo(
                        new Fail(
                                "image",
                                pulled
                                        + ", which rejected the credentials of pull secret harbor; create that again, or check that the project exists and allows this login"));
        assertThat(inRegistry(new ImageAnswer.Unknown("it did not answer within 2 s")))
                .isEqualTo(new Warn(
                        "image",
                        pulled
                                + ", which cannot be checked from here: it did not answer within 2 s; go on if"
                                + " the nodes can pull it, and otherwise load it onto them first"));
    }

    @Test
    void aPullSecretThatIsMissing() {
        assertThat(check(
                        "image",
                        new Facts(),
                        "      containers:",
                        "      imagePullSecrets: [{name: harbor}]\n      containers:"))
                .isEqualTo(new Fail("image", "the pull secret harbor is not in namespace prod; create it"));
    }

    @Test
    void anImageThatNodesDoNotListMayBeThereAllTheSame() {
        Facts facts = new Facts();
        facts.nodes = Optional.of(List.of(Facts.withMoreImages(1), Facts.withMoreImages(2)));
        String hint = "a node lists only its largest images; `crictl images` on the node shows all";

        assertThat(check("image", facts, "zookeeper:1\n", "zookeeper:2\n", "IfNotPresent", "Never"))
                .isEqualTo(new Warn(
                        "image",
                        "imagePullPolicy is Never, and node1, node2 do not list arkeeper/zookeeper:2: " + hint));
        facts.inRegistry = Optional.of(new ImageAnswer.Missing());
        assertThat(check("image", facts, "zookeeper:1\n", "zookeeper:2\n"))
                .isEqualTo(new Warn(
                        "image",
                        "arkeeper/zookeeper:2 will be pulled on node1, node2 from docker.io, which does not have it;"
                                + " push it there,"
                                + " or set image.repository and image.tag; or it is on the nodes already: " + hint));
        facts.nodes = Optional.of(List.of(Facts.withMoreImages(1), Facts.node(2)));
        assertThat(check("image", facts, "zookeeper:1\n", "zookeeper:2\n", "IfNotPresent", "Never"))
                .isEqualTo(new Fail(
                        "image", "arkeeper/zookeeper:2 is not on node2 and imagePullPolicy is Never; load it there"));
    }
}
