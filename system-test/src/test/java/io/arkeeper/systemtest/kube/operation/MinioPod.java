package io.arkeeper.systemtest.kube.operation;

import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.testing.OtherPrograms;
import io.arkeeper.testing.S3Server;
import io.arkeeper.testing.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** MinIO behind TLS in a pod, with the bucket {@code backups}. */
final class MinioPod {

    private MinioPod() {}

    /**
     * Returns its host and port.
     *
     * @param image that of the members, because the nodes may have no other
     * @param directory gets the server's CA as {@code ca.crt}
     */
    static String start(Namespace namespace, String image, Path directory) throws IOException {
        namespace.cluster().apply(namespace.name(), """
                apiVersion: v1
                kind: Pod
                metadata: {name: s3, labels: {app: s3}}
                spec:
                  terminationGracePeriodSeconds: 0
                  securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
                  containers:
                    - name: s3
                      image: "%s"
                      workingDir: /tmp
                      command: [sh, -c, "until [ -d data/backups ]; do sleep 1; done; exec ./minio server -S . data"]
                      env:
                        - {name: HOME, value: /tmp}
                        - {name: MINIO_UPDATE, value: "off"}
                        - {name: MINIO_BROWSER, value: "off"}
                        - {name: MINIO_ROOT_USER, value: "%s"}
                        - {name: MINIO_ROOT_PASSWORD, value: "%s"}
                      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                """.formatted(image, S3Server.ACCESS_KEY, S3Server.SECRET_KEY));
        String host = "s3.%s.svc.cluster.local".formatted(namespace.name());
        TestAuthority authority = new TestAuthority("Storage");
        TestAuthority.Issued issued = authority.issue(host);
        Files.writeString(directory.resolve("ca.crt"), authority.certificate());
        Files.writeString(directory.resolve("public.crt"), issued.certificate());
        Files.writeString(directory.resolve("private.key"), issued.key());
        Files.createSymbolicLink(directory.resolve("minio"), OtherPrograms.require("minio"));
        new ManualShell(directory, namespace).run("""
                kubectl -n zk expose pod s3 --port 9000
                kubectl -n zk wait --for=condition=Ready pod/s3 --timeout=5m
                for f in minio public.crt private.key; do kubectl -n zk exec -i s3 -- sh -c "cat >$f; wc -c $f" <$f; done
                kubectl -n zk exec s3 -- sh -c 'chmod +x minio && mkdir -p data/backups'
                """);
        return host + ":9000";
    }
}
