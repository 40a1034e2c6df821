package io.arkeeper.cli.adopt.kube;

import io.arkeeper.cli.kube.ClaimView;
import io.arkeeper.cli.local.release.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The volume claims of the old servers.
 *
 * @param byServer by the server's position in the StatefulSet, from 0
 */
record OldClaims(SortedMap<Integer, List<Tree>> byServer) {

    /** Without the StatefulSet, any prefix would also match the claims of one whose name ends in the same way. */
    private static final List<String> USUAL_TEMPLATES =
            List.of("data", "datadir", "data-log", "datalog", "datalogdir", "txnlog");

    /** @param set empty if it was uninstalled */
    static OldClaims find(String name, Optional<OldSet> set, List<Tree> claims) {
        List<String> templates = set.map(old -> old.spec().trees("volumeClaimTemplates").stream()
                        .map(Trees::name)
                        .toList())
                .orElse(USUAL_TEMPLATES);
        List<String> named = set.map(OldClaims::namedInPod).orElse(List.of());
        int start =
                set.map(old -> old.spec().tree("ordinals").number("start", 0)).orElse(0);
        Pattern ofTemplate = Pattern.compile("(.+)-" + Pattern.quote(name) + "-([0-9]{1,4})");
        SortedMap<Integer, List<Tree>> found = new TreeMap<>();
        for (Tree claim : claims) {
            Matcher parts = ofTemplate.matcher(Trees.name(claim));
            boolean isOfTemplate = parts.matches() && templates.contains(parts.group(1));
            if ((isOfTemplate || named.contains(Trees.name(claim)))
                    && ClaimView.of(claim).isBound()) {
                int server = isOfTemplate ? Integer.parseInt(parts.group(2)) - start : 0;
                found.computeIfAbsent(server, first -> new ArrayList<>()).add(claim);
            }
        }
        return new OldClaims(found.tailMap(0));
    }

    /** Bitnami's {@code persistence.existingClaim}, which only a single server can use. */
    private static List<String> namedInPod(OldSet set) {
        return set.replicas() > 1
                ? List.of()
                : set.podSpec().trees("volumes").stream()
                        .flatMap(volume -> volume.tree("persistentVolumeClaim").text("claimName").stream())
                        .toList();
    }

    List<Tree> all() {
        return byServer.values().stream().flatMap(List::stream).toList();
    }

    String names() {
        return all().stream().map(Trees::name).collect(Collectors.joining(", "));
    }
}
