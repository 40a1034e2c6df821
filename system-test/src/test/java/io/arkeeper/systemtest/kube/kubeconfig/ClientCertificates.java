package io.arkeeper.systemtest.kube.kubeconfig;

import static org.awaitility.Awaitility.await;

import io.arkeeper.systemtest.kube.Namespace;
import io.arkeeper.testing.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;

/** Certificates that the cluster signs for a Kubernetes user with the name of a namespace. */
record ClientCertificates(Namespace namespace, Path folder) {

    /** Writes {@code NAME.key} as this command of openssl prints it, and {@code NAME.crt}. */
    void make(String name, String openssl) throws IOException {
        Path key = folder.resolve(name + ".key");
        Files.writeString(
                key,
                Tool.of("openssl")
                        .arguments(openssl.split(" ", -1))
                        .errorsApart()
                        .ok());
        String request = Tool.of("openssl", "req", "-new", "-subj", "/CN=" + namespace.name(), "-key", key.toString())
                .errorsApart()
                .ok();
        String object = namespace.name() + "-" + name;
        namespace.cluster().apply("""
                apiVersion: certificates.k8s.io/v1
                kind: CertificateSigningRequest
                metadata: {name: %s}
                spec: {signerName: kubernetes.io/kube-apiserver-client, usages: [client auth], request: %s}
                """.formatted(object, KubeconfigsIT.base64(request)));
        try {
            namespace.kubectl("certificate", "approve", object);
            String signed = await().atMost(Duration.ofMinutes(2))
                    .until(() -> namespace.field("csr/" + object, ".status.certificate"), text -> !text.isEmpty());
            Files.write(folder.resolve(name + ".crt"), Base64.getDecoder().decode(signed));
        } finally {
            namespace.kubectl("delete", "csr", object);
        }
    }
}
