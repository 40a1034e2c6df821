package io.arkeeper.systemtest.kube.install;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.systemtest.harness.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A root directory with a shell, a few basic programs and this machine's shared libraries. It has no Java, Maven, Helm,
 * kubectl or checkout, and uses this machine's network. Needs root, and Debian on x86-64.
 */
record BareMachine(Path root) {

    private static final String PROGRAMS = "sh bash tar gzip sha256sum sed uname getconf dirname readlink mkdir";

    // The mounts exist only in the mount namespace of one command, so deleting the root never follows them.
    private static final String ENTER = """
            set -e
            mount --bind -o ro /usr/lib/x86_64-linux-gnu usr/lib/x86_64-linux-gnu
            mount --bind -o ro /usr/lib/locale usr/lib/locale
            for device in null random urandom; do touch dev/$device && mount --bind /dev/$device dev/$device; done
            mount -t proc proc proc
            exec env -i PATH=/usr/bin HOME=/root SSL_CERT_FILE=/etc/ca.crt "$(command -v chroot)" . \\
                bash -euxc "cd /release; $1"
            """;

    /** Makes the machine in an empty directory, with a copy of a release folder in {@code /release}. */
    static BareMachine with(Path release, Path root) {
        Program.Ended made =
                Program.run(List.of("bash", "-euc", """
                        cp -r "$1" "$2/release" && cd "$2"
                        mkdir -p usr/bin usr/lib/{x86_64-linux-gnu,locale} lib64 dev proc tmp etc root/.kube
                        ln -s usr/bin usr/lib .
                        cp -L /lib64/ld-linux-x86-64.so.2 lib64
                        cp -L /etc/{hosts,resolv.conf,passwd} etc
                        for program in $3; do cp -L "$(type -P "$program")" usr/bin; done
                        """, "bash", release.toString(), root.toString(), PROGRAMS), "");
        assertThat(made.exitCode()).as(made.output()).isZero();
        return new BareMachine(root);
    }

    void useKubeconfig(String text) throws IOException {
        Files.writeString(root.resolve("root/.kube/config"), text);
    }

    void trust(Path ca) throws IOException {
        Files.copy(ca, root.resolve("etc/ca.crt"));
    }

    /** Runs lines in one shell in {@code /release}, until one fails. */
    Program.Ended run(String lines) {
        Program.Ended ended = Program.run(
                List.of("env", "-C", root.toString(), "unshare", "--mount", "sh", "-c", ENTER, "sh", lines), "");
        System.out.printf("%s(exit code %d)%n", ended.output(), ended.exitCode());
        return ended;
    }
}
