package io.arkeeper.cli.kube.admission;

import io.arkeeper.cli.ensemble.ParallelRequests;
import io.arkeeper.cli.failure.CommandFailure;
import io.arkeeper.cli.failure.ExitCode;
import io.arkeeper.cli.kube.api.ApiResource;
import io.arkeeper.cli.kube.api.Cluster;
import io.arkeeper.cli.kube.api.ClusterFailure;
import io.arkeeper.cli.kube.api.ClusterFailure.Kind;
import io.arkeeper.cli.kube.objects.Metadata;
import io.arkeeper.cli.kube.objects.StatefulSetView;
import io.arkeeper.cli.kube.preflight.Check;
import io.arkeeper.cli.kube.release.RenderedManifest;
import io.arkeeper.core.json.Tree;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates pods as a dry run on the API server. A StatefulSet is accepted even if its pods are not, so a policy would
 * otherwise deny a pod only after the one that it replaces has stopped.
 *
 * <p>The dry run is made as the user and not as the StatefulSet's controller, and a policy can tell them apart. So each
 * refusal has an override.
 */
public record Admission(Cluster cluster, String namespace) {

    private static final String SUBJECT = "admission";

    // The API server tells its reasons apart only by these texts.
    private static final Pattern BY_POLICY = Pattern.compile("denied the request|ValidatingAdmissionPolicy");
    private static final Pattern UNDECIDED = Pattern.compile("does not support dry run|status unknown for quota");
    private static final Pattern ABOUT_ACCOUNT = Pattern.compile("(?i)service.?account|security context constraint");
    private static final String NO_ACCOUNT = "error looking up service account";
    private static final String OVER_QUOTA = "exceeded quota:";
    private static final String BEYOND_OWN_PERMISSIONS = "attempting to grant RBAC permissions not currently held";
    private static final String ALLOCATED = "is already allocated";

    /** The pods of a release that is not installed yet, their claims, and its other objects: at least one result. */
    public List<Check> ofRelease(RenderedManifest manifest) {
        List<Tree> objects = List.copyOf(manifest.objects().values());
        List<Tree> sets = manifest.ofKind("StatefulSet");
        List<Check> checks = new ArrayList<>(of(objects));
        checks.addAll(each(sets.stream().flatMap(this::missingClaims).toList(), this::ofOther));
        checks.addAll(each(sets, this::ofOther));
        return checks.isEmpty()
                ? List.of(new Check.Ok(SUBJECT, "the API server admits the pods in a dry run"))
                : checks;
    }

    /** The first claim of each template that does not exist. The controller creates none that an earlier release has left. */
    private Stream<Tree> missingClaims(Tree set) {
        Set<String> existing =
                ClusterFailure.unlessForbidden(() -> cluster.list(ApiResource.CLAIMS.path(namespace)))
                        .orElse(List.of())
                        .stream()
                        .map(Metadata::nameOf)
                        .collect(Collectors.toSet());
        return new ControllerObjects(new StatefulSetView(set)).claimsBeside(existing).stream();
    }

    /** These objects, and the claims that the StatefulSets among them create. */
    public static List<Tree> withClaims(List<Tree> objects) {
        return Stream.concat(
                        objects.stream(),
                        objects.stream()
                                .flatMap(set -> new ControllerObjects(new StatefulSetView(set)).claims().stream()))
                .toList();
    }

    /** Checks the pods of StatefulSets, and other objects themselves; empty if all are admitted. */
    public List<Check> of(List<Tree> objects) {
        return each(
                        objects,
                        object -> object.text("kind").orElse("StatefulSet").equals("StatefulSet")
                                ? ofPod(new ControllerObjects(new StatefulSetView(object)).pod())
                                : ofOther(object))
                .stream()
                .distinct()
                .toList();
    }

    private Optional<Check> ofOther(Tree object) {
        return failureOf(object)
                .filter(Admission::isDenial)
                .filter(failure -> !failure.getMessage().contains(ALLOCATED) || isMissing(object))
                .map(failure -> denied(object, failure));
    }

    /** The node ports of a Service are checked before its name, so one that exists conflicts with itself. */
    private boolean isMissing(Tree object) {
        String path = ApiResource.of(object).path(namespace, Metadata.nameOf(object));
        return ClusterFailure.unlessForbidden(() -> cluster.get(path).isEmpty()).orElse(false);
    }

    /** @throws CommandFailure if {@link #of} finds a denial */
    public void require(List<Tree> objects, Consumer<String> warning) {
        List<String> denials = new ArrayList<>();
        for (Check check : of(objects)) {
            Consumer<String> report = check instanceof Check.Fail ? denials::add : warning;
            report.accept(check.sentence());
        }
        if (!denials.isEmpty()) {
            denials.add("a member would stay without its pod; add --skip-preflight if the policy applies only to your"
                    + " user. Nothing was changed.");
            throw new CommandFailure(ExitCode.CLUSTER_UNFIT, denials);
        }
    }

    /** Empty if it is admitted. */
    public Optional<Check> ofPod(Tree pod) {
        Optional<ClusterFailure> failure = failureOf(pod);
        if (failure.filter(found -> found.getMessage().contains(NO_ACCOUNT)).isEmpty()) {
            return failure.map(found -> isDenial(found) ? denied(pod, found) : unknown(found));
        }
        // The release has not created its ServiceAccount yet, and this check comes before all policies.
        Map<String, Object> spec = pod.tree("spec").asMap();
        spec.keySet().removeAll(List.of("serviceAccountName", "serviceAccount"));
        Map<String, Object> withDefaultAccount = pod.asMap();
        withDefaultAccount.put("spec", spec);
        return failureOf(Tree.of("Pod", withDefaultAccount))
                .map(found -> isDenial(found)
                                && !ABOUT_ACCOUNT.matcher(found.getMessage()).find()
                        ? denied(pod, found)
                        : unknown(found));
    }

    /**
     * A name that exists and an exceeded quota are checked after all policies. The pod may be the one that is replaced,
     * and quotas have a check of their own.
     */
    private Optional<ClusterFailure> failureOf(Tree object) {
        String in = Metadata.namespaceOf(object).orElse(namespace);
        try {
            cluster.post(ApiResource.of(object).path(in) + "?dryRun=All", object.asMap());
            return Optional.empty();
        } catch (ClusterFailure e) {
            if (e.kind() != Kind.FORBIDDEN && e.kind() != Kind.REFUSED) {
                throw e;
            }
            return Optional.of(e)
                    .filter(_ -> e.code() != HttpURLConnection.HTTP_CONFLICT
                            && !e.getMessage().contains(OVER_QUOTA));
        }
    }

    /** Whether a message of the API server is the denial of a policy or of a webhook. */
    public static boolean isByPolicy(String message) {
        return BY_POLICY.matcher(message).find();
    }

    /** A webhook that is down denies the controller's pods too. */
    private static boolean isDenial(ClusterFailure failure) {
        String message = failure.getMessage();
        return isByPolicy(message)
                || message.contains("failed calling webhook")
                || (failure.code() != HttpURLConnection.HTTP_NOT_FOUND
                        && failure.code() < HttpURLConnection.HTTP_INTERNAL_ERROR
                        && !failure.lacksPermission()
                        && !message.contains(BEYOND_OWN_PERMISSIONS)
                        && !UNDECIDED.matcher(message).find());
    }

    private static Check denied(Tree object, ClusterFailure failure) {
        return new Check.Fail(
                SUBJECT,
                "%s/%s is denied in a dry run: %s; %s"
                        .formatted(
                                object.requiredText("kind"),
                                Metadata.nameOf(object),
                                reason(failure),
                                advice(object.requiredText("kind"), isByPolicy(failure.getMessage()))));
    }

    private static String advice(String kind, boolean isByPolicy) {
        if (kind.equals("PersistentVolumeClaim")) {
            return isByPolicy
                    ? "set claimLabels or claimAnnotations before the installation; later, create the member's claims yourself"
                    : "correct what it names: a LimitRange of the namespace must allow storage and txnLog.storage";
        }
        return isByPolicy || kind.equals("Pod")
                ? "set the values that the policy asks for, such as commonLabels or resources"
                : "correct what it names, in the values or in the cluster";
    }

    private Check unknown(ClusterFailure failure) {
        return new Check.Warn(
                SUBJECT,
                "it is unknown whether the cluster's policies admit the pods: "
                        + (failure.code() == HttpURLConnection.HTTP_NOT_FOUND
                                ? "a dry run needs the namespace %s to exist".formatted(namespace)
                                : reason(failure)));
    }

    /** Kyverno's message has several lines. */
    private static String reason(ClusterFailure failure) {
        return failure.reason().replaceAll("\\s+", " ").strip();
    }

    private static List<Check> each(List<Tree> objects, Function<Tree, Optional<Check>> check) {
        return objects.stream().map(object -> ParallelRequests.ask(() -> check.apply(object))).toList().stream()
                .flatMap(asked -> ParallelRequests.answer(asked).stream())
                .toList();
    }
}
