package io.arkeeper.cli.operation.release;

import io.arkeeper.cli.kube.objects.ClaimView;
import io.arkeeper.cli.kube.objects.ContainerView;
import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import io.arkeeper.cli.kube.objects.VolumeView;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Which volumes of a release hold its data and its backup.
 *
 * @param set the StatefulSet of the voters, unless it was removed
 * @param extraSets the names of the StatefulSets in {@code extraObjects}
 */
record ReleaseVolumes(Optional<StatefulSetView> set, List<String> extraSets) {

    private static final String DATA = "datadir";
    private static final List<String> TEMPLATES = List.of(DATA, "txnlog");
    private static final String FOLDER = "file://";

    /** Labels do not decide: a user's own claim, such as that of the backup, may have the labels of the release. */
    boolean isOfMember(ClaimView claim) {
        Stream<String> added = set.stream()
                .flatMap(found -> found.claimTemplates().stream())
                .flatMap(template -> Metadata.of(template).text("name").stream());
        return Stream.concat(TEMPLATES.stream(), added)
                .filter(template -> extraSets.stream()
                        .noneMatch(extra -> claim.name().matches(Pattern.quote(template + "-" + extra) + "-[0-9]+")))
                .anyMatch(template -> claim.name().matches(Pattern.quote(template) + "-.+-[0-9]+"));
    }

    /** What is lost besides these claims if they are deleted with the release, one clause each. */
    List<String> lostWith(List<ClaimView> claims) {
        List<String> lost = new ArrayList<>();
        if (endsWithPod(DATA)) {
            lost.add("all znodes, which are on volumes that end with the pods (ephemeral is true)");
        }
        backupFolder()
                .ifPresent(folder -> volumeAt(folder).ifPresent(volume -> {
                    if (endsWithPod(volume)) {
                        lost.add("the backup in %s, which is on a volume that ends with the pods".formatted(folder));
                    } else if (claims.stream().anyMatch(claim -> isBehind(volume, claim))) {
                        lost.add("the backup in %s, which is on these claims".formatted(folder));
                    }
                }));
        return lost;
    }

    private Optional<Path> backupFolder() {
        return member().flatMap(member -> member.values("ARKEEPER_BACKUP_TARGET"))
                .filter(target -> target.startsWith(FOLDER))
                .map(target -> Path.of(target.substring(FOLDER.length())))
                .findFirst();
    }

    /** The deepest mount hides the others. */
    private Optional<String> volumeAt(Path folder) {
        return member().flatMap(member -> member.mounts().stream())
                .filter(mount -> folder.startsWith(mount.requiredText("mountPath")))
                .max(Comparator.comparingInt(
                        mount -> Path.of(mount.requiredText("mountPath")).getNameCount()))
                .map(mount -> mount.requiredText("name"));
    }

    private boolean endsWithPod(String name) {
        return volume(name).filter(VolumeView::endsWithPod).isPresent();
    }

    /** A volume that the pod does not list comes from the claim template of its name. */
    private boolean isBehind(String name, ClaimView claim) {
        return volume(name)
                .map(volume -> volume.claimName().equals(Optional.of(claim.name())))
                .orElseGet(() -> claim.name().startsWith(name + "-"));
    }

    private Optional<VolumeView> volume(String name) {
        return set.flatMap(found -> found.podSpec().volume(name));
    }

    private Stream<ContainerView> member() {
        return set.flatMap(found -> found.podSpec().member()).stream();
    }
}
