package io.arkeeper.core.application;

import io.arkeeper.core.InvalidSetting;
import io.arkeeper.core.chroot.Chroot;
import io.arkeeper.core.json.Json;
import io.arkeeper.core.json.JsonObject;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An entry of the chart's value {@code applications}.
 *
 * @param name also its login, and the common name of its certificate
 * @param path the value {@code path}, or else the first of {@code paths}
 * @param paths the value {@code paths}: the application creates these znodes itself, and none of them is its chroot
 * @param reportOnly whether members only record what they would refuse
 * @param maxZnodes below all its roots together
 * @param maxBytes of the paths and data of its znodes, with its roots
 * @param readers further logins that may read its znodes
 * @param readersIgnoreAcls whether they may also read what an ACL denies them, while the entry is enforced
 * @param removed whether the values no longer have it, while its path is still protected
 */
public record Application(
        String name,
        String path,
        @Json(omitEmpty = true) List<String> paths,
        boolean reportOnly,
        Optional<Long> maxZnodes,
        Optional<Long> maxBytes,
        List<String> readers,
        @Json(omitEmpty = true) boolean readersIgnoreAcls,
        @Json(omitEmpty = true) boolean removed)
        implements JsonObject {

    private static final Pattern NAME = Pattern.compile("[a-z]([a-z0-9-]{0,38}[a-z0-9])?");
    private static final Pattern FURTHER_LOGIN = Pattern.compile("[.][0-9]{1,9}$");

    public Application {
        paths = List.copyOf(paths);
        readers = List.copyOf(readers);
        if (!NAME.matcher(name).matches() || name.equals("super")) {
            throw new InvalidSetting(
                    "an application's name",
                    name,
                    "at most 40 lowercase letters, digits and hyphens, and not super",
                    "rename it");
        }
        for (String root : roots(path, paths).toList()) {
            if (!root.startsWith("/") || root.endsWith("/") || root.contains("//") || covers("/zookeeper", root)) {
                throw new InvalidSetting(
                        "applications.%s.path".formatted(name),
                        root,
                        "an absolute path outside /zookeeper, without / at its end",
                        "correct it");
            }
        }
    }

    /** The name behind a login. While a password is changed, {@code solr} also has the login {@code solr.2}. */
    public static String nameOf(String login) {
        return login.indexOf('.') < 0 ? login : FURTHER_LOGIN.matcher(login).replaceFirst("");
    }

    /** Whether the inner path is the outer one or lies below it. */
    public static boolean covers(String outer, String inner) {
        return inner.startsWith(outer) && (inner.length() == outer.length() || inner.charAt(outer.length()) == '/');
    }

    private static Stream<String> roots(String path, List<String> paths) {
        return Stream.concat(Stream.of(path), paths.stream()).distinct();
    }

    /** The topmost znodes of the application. */
    public List<String> roots() {
        return roots(path, paths).toList();
    }

    /** The root that the leader keeps in the tree, for a connect string that ends with it. */
    public Optional<String> chroot() {
        return Optional.of(path).filter(_ -> !paths.contains(path));
    }

    /** The znodes between {@code /} and its roots, each after its own parent. */
    public Stream<String> parents() {
        return roots(path, paths)
                .flatMap(root -> new Chroot(root, List.of()).steps().stream().filter(step -> !step.equals(root)))
                .distinct();
    }

    /** The znodes that the leader creates for it. */
    public Stream<String> prepared() {
        return removed ? Stream.empty() : Stream.concat(parents(), chroot().stream());
    }

    public boolean isRoot(String znode) {
        return path.equals(znode) || paths.contains(znode);
    }

    public boolean owns(String znode) {
        return anyRoot(znode, Application::covers);
    }

    /** Whether one of its roots lies below this znode. */
    public boolean isBelow(String znode) {
        return znode.equals("/") || anyRoot(znode, (root, above) -> covers(above, root) && !above.equals(root));
    }

    /** Each request asks, so it makes no object. */
    private boolean anyRoot(String znode, BiPredicate<String, String> test) {
        boolean found = test.test(path, znode);
        for (int i = 0; !found && i < paths.size(); i++) {
            found = test.test(paths.get(i), znode);
        }
        return found;
    }

    /** Whether a client with these verified names is the application or one of its readers. */
    public boolean isReadBy(Set<String> names) {
        return names.contains(name) || !Collections.disjoint(names, readers);
    }

    /** The entry that goes on protecting one of its roots. */
    Application asRemoved(String root) {
        List<String> own = paths.contains(root) ? List.of(root) : List.of();
        return new Application(name, root, own, reportOnly, maxZnodes, maxBytes, readers, readersIgnoreAcls, true);
    }
}
