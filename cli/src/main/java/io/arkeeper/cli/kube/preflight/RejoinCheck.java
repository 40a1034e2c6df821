package io.arkeeper.cli.kube.preflight;

import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.api.Cluster;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.objects.EnsembleSet;
import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.cli.kube.objects.PodSpec;
import io.arkeeper.cli.kube.objects.SecretView;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import io.arkeeper.cli.kube.objects.TlsVolume;
import io.arkeeper.cli.kube.release.RenderedManifest;
import io.arkeeper.cli.kube.state.EnsembleSnapshot;
import io.arkeeper.cli.kube.state.PodCondition;
import io.arkeeper.core.json.Tree;
import io.arkeeper.core.tls.TlsMaterial;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks whether a restarted member could find a node, start with its Secrets, and join the members that serve. A
 * running member keeps its node and the last contents that worked, so its own state does not tell. What the user may
 * not read is no obstacle.
 */
public record RejoinCheck(Cluster cluster, EnsembleSnapshot now, Instant at) {

    public static final String SUBJECT = "restart";

    /**
     * For a restart that changes no object.
     *
     * @param sets the StatefulSets in the cluster
     * @throws CommandFailure if a member could not start or join
     */
    public void require(List<Tree> sets) {
        Stream<Check> ofNodes = sets.stream()
                .filter(set -> now.set().map(EnsembleSet::name).equals(Optional.of(Metadata.nameOf(set))))
                .flatMap(set -> new NextPodCheck(cluster, now, new StatefulSetView(set))
                        .obstacle(EnsembleSet.of(set).podNames()).stream())
                .map(why -> new Check.Fail(SUBJECT, why));
        List<String> failures = Stream.concat(live(sets).stream().flatMap(live -> ofLive(live).stream()), ofNodes)
                .filter(Check.Fail.class::isInstance)
                .map(check ->
                        "a restarted member could not return: %s; no member was stopped (--skip-preflight overrides this)"
                                .formatted(check.sentence()))
                .toList();
        if (!failures.isEmpty()) {
            throw new CommandFailure(ExitCode.BAD_INPUT, failures);
        }
    }

    /**
     * For an upgrade. Without a quorum nothing is refused, because the upgrade may be the repair.
     *
     * @param renewed the Secrets that the upgrade writes again
     */
    public Optional<Check> ofUpgrade(RenderedManifest after, List<String> renewed) {
        Optional<TlsVolume> wanted = TlsSecretCheck.volume(after);
        if (wanted.isEmpty() || renewed.contains(wanted.get().secret())) {
            return Optional.empty();
        }
        return inUse().flatMap(used -> used.equals(wanted.get())
                ? TlsSecretCheck.ofMounted(after, cluster, now.namespace(), at)
                        .filter(Check.Fail.class::isInstance)
                        .map(check -> new Check.Fail(SUBJECT, check.sentence()))
                : trust(used, wanted.get(), after));
    }

    /** For an upgrade. It only warns if it also restarts a voter that is down, because that may be the repair. */
    public Optional<Check> ofNodes(RenderedManifest after, List<String> restarts) {
        boolean allServe =
                restarts.stream().allMatch(pod -> PodCondition.of(pod, now).participates());
        return new NextPodCheck(cluster, now, after.statefulSet().orElseThrow())
                .obstacle(restarts)
                .map(why -> allServe
                        ? new Check.Fail(SUBJECT, why + " (--skip-preflight overrides this)")
                        : new Check.Warn(SUBJECT, why));
    }

    private List<Check> ofLive(RenderedManifest manifest) {
        List<Check> checks = new ArrayList<>(AuthSecretsCheck.of(manifest, cluster, now.namespace()));
        checks.addAll(new BackupCheck(cluster, now.namespace()).of(manifest));
        TlsSecretCheck.ofMounted(manifest, cluster, now.namespace(), at).ifPresent(checks::add);
        TlsSecretCheck.volume(manifest)
                .flatMap(wanted ->
                        inUse().filter(used -> !used.equals(wanted)).flatMap(used -> trust(used, wanted, manifest)))
                .ifPresent(checks::add);
        return checks;
    }

    /** Empty without the ConfigMap, which has the domain of the members' names. */
    private Optional<RenderedManifest> live(List<Tree> sets) {
        Map<String, Tree> objects = new LinkedHashMap<>();
        sets.forEach(set -> objects.put("StatefulSet/" + Metadata.nameOf(set), set));
        return now.set()
                .flatMap(set -> read(ApiResource.CONFIG_MAPS, set.name()))
                .map(config -> {
                    objects.put("ConfigMap/" + Metadata.nameOf(config), config);
                    return new RenderedManifest(objects);
                });
    }

    /** From the leader's pod, because the StatefulSet has another volume after an upgrade that did not finish. */
    private Optional<TlsVolume> inUse() {
        return now.health()
                .leader()
                .flatMap(leader -> read(ApiResource.PODS, leader.name()))
                .flatMap(pod -> TlsSecretCheck.volume(PodSpec.of(pod)));
    }

    private Optional<Check> trust(TlsVolume used, TlsVolume wanted, RenderedManifest manifest) {
        Optional<TlsMaterial> old = material(used);
        if (old.isEmpty() || now.health().voters() == 1) {
            return Optional.empty();
        }
        Optional<TlsMaterial> next = material(wanted);
        if (next.isEmpty()) {
            boolean getsNewCa = manifest.objects().containsKey("Secret/" + wanted.secret())
                    && read(ApiResource.SECRETS, wanted.secret() + "-ca").isEmpty();
            return Optional.of(
                    getsNewCa
                            ? new Check.Fail(
                                    SUBJECT,
                                    "the chart would create a new CA, which the running members do not trust; keep Secret "
                                            + used.secret())
                            : new Check.Warn(
                                    SUBJECT,
                                    "Secret %s has no certificate yet; a restarted member joins only if %s has its CA"
                                            .formatted(
                                                    wanted.secret(),
                                                    used.authorities().object())));
        }
        if (manifest.objects().containsKey("Secret/" + wanted.secret())
                && !wanted.hasBundle()
                && !isOfChartsCa(old.get(), wanted)) {
            return Optional.of(new Check.Fail(
                    SUBJECT,
                    "the chart writes only its own CAs to ca.crt, so a restarted member would not trust the running members; first upgrade with tls.existingSecret="
                            + wanted.secret()));
        }
        List<String> missing = new ArrayList<>();
        missingCa(next.get(), wanted, old.get(), used).ifPresent(missing::add);
        missingCa(old.get(), used, next.get(), wanted).ifPresent(missing::add);
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(new Check.Fail(
                        SUBJECT,
                        "a restarted member and the running members would not trust each other; first add %s (see \"Replace a CA\" in docs/security.md)"
                                .formatted(String.join(", and ", missing))));
    }

    private boolean isOfChartsCa(TlsMaterial own, TlsVolume charts) {
        return Stream.of("previous.crt", "tls.crt", "next.crt")
                .map(key -> new TlsVolume.Entry(true, charts.secret() + "-ca", key))
                .flatMap(ca -> material(new TlsVolume(charts.secret(), ca)).stream())
                .anyMatch(peer -> new TlsMaterial(own.chain(), own.key(), peer.authorities()).isTrusted(at));
    }

    private Optional<String> missingCa(TlsMaterial own, TlsVolume ownVolume, TlsMaterial peer, TlsVolume peerVolume) {
        TlsVolume.Entry trusted = peerVolume.authorities();
        return new TlsMaterial(own.chain(), own.key(), peer.authorities()).isTrusted(at)
                ? Optional.empty()
                : Optional.of("the CA of Secret %s to %s in %s"
                        .formatted(ownVolume.secret(), trusted.key(), trusted.object()));
    }

    private Optional<TlsMaterial> material(TlsVolume volume) {
        try {
            return ClusterFailure.unlessForbidden(() -> volume.authorities().read(cluster, now.namespace()))
                    .filter(Optional::isPresent)
                    .flatMap(authorities -> read(ApiResource.SECRETS, volume.secret())
                            .map(secret -> TlsSecretCheck.material(new SecretView(secret), authorities)));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // TlsSecretCheck says what is wrong with it
        }
    }

    private Optional<Tree> read(ApiResource kind, String name) {
        return ClusterFailure.unlessForbidden(() -> cluster.get(kind.path(now.namespace(), name)))
                .flatMap(found -> found);
    }
}
