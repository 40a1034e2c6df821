package io.arkeeper.cli.kube.api;

import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads versions as API servers and namespaces write them: {@code v1.36.2}, {@code v1.31.4-gke.100}, {@code v1.30}. */
public final class KubernetesVersion {

    /** The chart's {@code kubeVersion}. */
    public static final int OLDEST_MINOR = 21;

    private static final Pattern TEXT = Pattern.compile("v?1\\.([0-9]{1,4})([^0-9].*)?");

    private KubernetesVersion() {}

    /** What the API server says of itself; empty text if it says nothing. */
    public static String of(Cluster cluster) {
        return cluster.get("/version")
                .flatMap(version -> version.text("gitVersion"))
                .orElse("");
    }

    /** 36 of {@code v1.36.2}; empty if the text is not a version. */
    public static OptionalInt minor(String text) {
        Matcher matcher = TEXT.matcher(text);
        return matcher.matches() ? OptionalInt.of(Integer.parseInt(matcher.group(1))) : OptionalInt.empty();
    }
}
