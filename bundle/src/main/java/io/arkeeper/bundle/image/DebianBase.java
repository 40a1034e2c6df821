package io.arkeeper.bundle.image;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arkeeper.bundle.BundleFailure;
import io.arkeeper.bundle.deb.DebFile;
import io.arkeeper.bundle.deb.VerifiedDeb;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;

/**
 * The lowest layer: the C library, a static busybox to debug with, the public CAs, and the few files every program expects.
 *
 * <p>It has only the needed files of each package, but also the control file for scanners and the copyright file for
 * its licence.
 */
final class DebianBase {

    /** The release of Debian; also its security and updates suites. */
    static final String SUITE = "trixie";

    private static final List<String> PACKAGES = List.of(
            "base-files", "busybox-static", "ca-certificates", "libc-bin", "libc6", "netbase", "util-linux-extra");

    // Temurin brings its own zlib and C++ library, Debian's JDK uses the system's.
    private static final List<String> FOR_DEBIANS_JAVA = List.of("gcc-14-base", "libgcc-s1", "libstdc++6", "zlib1g");

    private static final int ZOOKEEPER_USER = 1000;

    // Commands for debugging in a pod: files, processes, network, editing.
    private static final List<String> APPLETS = List.of(
            ("[ [[ ash awk base64 basename bunzip2 bzcat cat chmod clear cmp cp cut date dd df diff dirname dmesg du echo "
                            + "ed egrep env expr false fgrep find fold free grep gunzip gzip head hexdump hostname id "
                            + "install ip kill killall less ln ls lsof md5sum mkdir mkfifo mktemp more mv nc netstat "
                            + "nl nproc nslookup od patch pgrep pidof ping ping6 pkill printenv printf ps pwd readlink "
                            + "realpath renice reset rev rm rmdir sed seq sh sha1sum sha256sum sha512sum sleep sort "
                            + "split stat strings stty sync tail tar tee telnet test time timeout top touch tr "
                            + "traceroute true tty uname uniq unxz unzip uptime vi watch wc wget which who whoami "
                            + "xargs xxd xzcat yes zcat")
                    .split(" "));

    // Shared libraries: the parts of the C library, and those that Debian's JDK needs.
    private static final Predicate<String> LIBRARIES = Pattern.compile(
                    "(ld-linux-.*|lib(c|m|dl|pthread|rt|resolv|util|anl|nss_dns|nss_files|gcc_s|stdc[+][+]|z)[.]so.*)")
            .asMatchPredicate();

    private static final List<String> FROM_BASE_FILES =
            List.of("etc/debian_version", "etc/host.conf", "etc/os-release", "usr/lib/os-release");
    // Java takes the character set of arguments and file names from the locale, and the C library brings only ASCII.
    private static final String LOCALE = "usr/lib/locale/C.utf8/";
    private static final List<String> FROM_NETBASE = List.of("etc/protocols", "etc/services", "etc/rpc");

    // Mozilla's list, for an S3 server with a certificate of a public CA.
    private static final String AUTHORITIES = "usr/share/ca-certificates/mozilla/";

    private final Processor processor;

    DebianBase(Processor processor) {
        this.processor = processor;
    }

    static List<String> packages(boolean debiansJava) {
        return debiansJava
                ? Stream.concat(PACKAGES.stream(), FOR_DEBIANS_JAVA.stream()).toList()
                : PACKAGES;
    }

    FileTree tree(List<VerifiedDeb> debs) throws IOException {
        FileTree tree = new FileTree();
        skeleton(tree);
        users(tree);
        for (VerifiedDeb deb : debs) {
            add(tree, deb);
        }
        APPLETS.forEach(applet -> tree.link("usr/bin/" + applet, "busybox"));
        tree.file(
                "usr/share/arkeeper/packages",
                Content.of(debs.stream().map(deb -> deb.record().line() + "\n").collect(Collectors.joining())));
        return tree;
    }

    private static void skeleton(FileTree tree) {
        for (String directory :
                List.of("dev", "etc", "home", "mnt", "opt", "proc", "run", "srv", "sys", "usr/bin", "usr/sbin")) {
            tree.directory(directory);
        }
        for (String directory : List.of("usr/lib", "usr/lib64", "usr/local/bin", "var/cache", "var/lib", "var/log")) {
            tree.directory(directory);
        }
        tree.directory("root", 0700, 0).directory("tmp", 01777, 0).directory("var/tmp", 01777, 0);
        tree.link("bin", "usr/bin")
                .link("sbin", "usr/sbin")
                .link("lib", "usr/lib")
                .link("lib64", "usr/lib64");
        tree.link("var/run", "/run").link("var/lock", "/run/lock");
    }

    private static void users(FileTree tree) {
        tree.file("etc/passwd", Content.of("""
                        root:x:0:0:root:/root:/bin/sh
                        nobody:x:65534:65534:nobody:/nonexistent:/bin/false
                        zookeeper:x:%1$d:%1$d:ZooKeeper:/var/lib/zookeeper:/bin/sh
                        """.formatted(ZOOKEEPER_USER)));
        tree.file("etc/group", Content.of("""
                        root:x:0:
                        tty:x:5:
                        nogroup:x:65534:
                        zookeeper:x:%d:
                        """.formatted(ZOOKEEPER_USER)));
        // Without the line for hosts the C library would ask DNS before /etc/hosts.
        tree.file("etc/nsswitch.conf", Content.of("""
                        passwd:    files
                        group:     files
                        hosts:     files dns
                        networks:  files
                        protocols: files
                        services:  files
                        """));
    }

    private void add(FileTree tree, VerifiedDeb deb) throws IOException {
        DebFile file = new DebFile(deb.file());
        String name = deb.record().name();
        addStatus(tree, deb);
        Map<String, String> authorities = new TreeMap<>();
        file.data((path, entry, content) -> {
            String merged = mergedUsr(path);
            if (wanted(name, merged)) {
                add(tree, merged, entry, content);
            } else if (path.startsWith(AUTHORITIES) && entry.isFile()) {
                authorities.put(path, new String(content.readAllBytes(), UTF_8).strip() + "\n");
            }
        });
        if (!authorities.isEmpty()) {
            tree.file("etc/ssl/certs/ca-certificates.crt", Content.of(String.join("", authorities.values())));
        }
    }

    /** dpkg's status, one file per package, where scanners expect it in images without dpkg. */
    static void addStatus(FileTree tree, VerifiedDeb deb) throws IOException {
        String control = new DebFile(deb.file()).control();
        tree.file(
                "var/lib/dpkg/status.d/" + deb.record().name(),
                Content.of(control.replaceFirst("\n", "\nStatus: install ok installed\n")));
    }

    private boolean wanted(String packageName, String path) {
        String documents = "usr/share/doc/" + packageName;
        if (path.equals(documents) || path.equals(documents + "/copyright")) {
            return true; // the folder itself only matters where it is a link to another package's
        }
        String libraries = "usr/lib/" + processor.libraries() + "/";
        return switch (packageName) {
            case "base-files" -> FROM_BASE_FILES.contains(path) || path.startsWith("usr/share/common-licenses/");
            case "busybox-static" -> path.equals("usr/bin/busybox");
            case "libc-bin" -> path.startsWith(LOCALE);
            case "util-linux-extra" -> path.equals("usr/bin/enosys");
            case "netbase" -> FROM_NETBASE.contains(path);
            default ->
                path.equals("usr/" + processor.loader())
                        || (path.startsWith(libraries) && LIBRARIES.test(path.substring(libraries.length())));
        };
    }

    private void add(FileTree tree, String path, TarArchiveEntry entry, InputStream in) throws IOException {
        if (entry.isSymbolicLink()) {
            tree.link(path, entry.getLinkName());
        } else if (entry.isLink()) {
            throw BundleFailure.badInput(
                    "%s is a hard link, which this image builder does not support".formatted(path));
        } else if (entry.isFile()) {
            Content content = Content.of(in.readAllBytes());
            processor.requireOwn(path, content);
            tree.file(path, content, entry.getMode() & 0777);
        }
    }

    /** Releases up to bookworm ship /lib and /bin as such; all of them are links into /usr here. */
    private static String mergedUsr(String path) {
        return path.matches("(bin|sbin|lib|lib64)/.*") ? "usr/" + path : path;
    }
}
