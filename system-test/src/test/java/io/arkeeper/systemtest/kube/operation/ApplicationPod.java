package io.arkeeper.systemtest.kube.operation;

import io.arkeeper.systemtest.harness.Program;
import io.arkeeper.systemtest.kube.Namespace;

/** A pod that mounts the Secret of the application {@code solr}, and stays connected with ZooKeeper's own client. */
record ApplicationPod(Namespace namespace, String image) {

    static final String SECRET = "solr-myzk-zookeeper";

    private static final String CLIENT = "CLIENT_JVMFLAGS=`cat java-options` zkCli.sh -server `cat connect-string`";

    /** The new pod has the Secret's present content. */
    void restart() {
        namespace.kubectl("delete", "pod", "solr", "--ignore-not-found");
        namespace.cluster().apply(namespace.name(), """
                apiVersion: v1
                kind: Pod
                metadata: {name: solr}
                spec:
                  terminationGracePeriodSeconds: 1
                  containers:
                    - name: solr
                      image: "%s"
                      workingDir: /bindings/zookeeper
                      command: [sh, -c, "sleep 7200 | %s"]
                      volumeMounts: [{name: binding, mountPath: /bindings/zookeeper}]
                  volumes: [{name: binding, secret: {secretName: %s}}]
                """.formatted(image, CLIENT, SECRET));
        namespace.kubectl("wait", "--for=condition=Ready", "pod/solr", "--timeout=5m");
    }

    /** Runs a command of {@code zkCli.sh} over a new connection. */
    Program.Ended run(String command) {
        return namespace
                .cluster()
                .tryKubectl("-n", namespace.name(), "exec", "solr", "--", "sh", "-c", CLIENT + " " + command);
    }
}
