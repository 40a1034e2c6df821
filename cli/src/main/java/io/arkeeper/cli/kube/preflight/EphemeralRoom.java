package io.arkeeper.cli.kube.preflight;

import io.arkeeper.cli.kube.objects.ContainerView;
import io.arkeeper.cli.kube.release.RenderedManifest;
import io.arkeeper.cli.kube.state.EnsembleSnapshot;
import io.arkeeper.core.DataSize;
import io.arkeeper.core.disk.DiskSpace;
import io.arkeeper.core.disk.EphemeralLimit;
import io.arkeeper.core.disk.VolumeBudget;
import java.util.Optional;

/**
 * Whether the znodes fit into a lower limit of ephemeral members. Otherwise all members would stop at their next snapshot,
 * and no larger limit could reach them without deleting their data.
 */
public record EphemeralRoom(EnsembleSnapshot now) {

    public static final String SUBJECT = "ephemeral";

    /** @param live the objects in the cluster */
    public Optional<Check> after(RenderedManifest live, RenderedManifest next) {
        long stored = now.members().values().stream()
                .flatMap(member -> member.load().stream())
                .mapToLong(size -> size.storedBytes())
                .max()
                .orElse(0);
        return limit(next)
                .filter(limit -> limit < limit(live).orElse(Long.MAX_VALUE))
                .filter(limit -> stored > new VolumeBudget(new DiskSpace("", limit, limit), 0).maxSnapshot())
                .map(limit -> new Check.Fail(
                        SUBJECT,
                        "the znodes take %s, and an ephemeral member could store only %s, which must be about three times as much; raise storage, and a limit of ephemeral-storage if there is one"
                                .formatted(new DataSize(stored), new DataSize(limit))));
    }

    private static Optional<Long> limit(RenderedManifest manifest) {
        return manifest.statefulSet()
                .flatMap(set -> set.podSpec().member())
                .flatMap(member -> ofVolume(member)
                        .map(bytes -> EphemeralLimit.of(
                                bytes,
                                PodResources.named(member.resources(), "limits", "ephemeral-storage")
                                        .map(ofPod -> ofPod.amount().longValue())
                                        .orElse(0L))));
    }

    private static Optional<Long> ofVolume(ContainerView member) {
        return member.values(EphemeralLimit.OF_VOLUME)
                .filter(value -> value.matches("[1-9][0-9]{0,17}"))
                .map(Long::valueOf)
                .findFirst();
    }
}
