package io.arkeeper.bundle.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.arkeeper.bundle.archive.BundleWriter;
import io.arkeeper.bundle.oci.Platform;
import io.arkeeper.bundle.relocation.PushableFile;
import io.arkeeper.bundle.testing.SampleBundle;
import io.arkeeper.testing.Containerd;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loads an image into a real containerd. */
final class LoadIT {

    private static final String NAME = "docker.io/arkeeper/zookeeper:3.10.0-1.2.3";

    @TempDir
    private Path directory;

    @Test
    void kubernetesFindsTheImageByTheNameTheChartUses() throws Exception {
        SampleBundle sample = SampleBundle.in(directory.resolve("sample"));
        try (Containerd containerd = Containerd.start(directory.resolve("c"));
                PushableFile file = PushableFile.open(sample.signed("a.ark"))) {
            Loader.LoadOptions options = new Loader.LoadOptions(
                    Optional.of(LoadTarget.CONTAINERD), Optional.of(containerd.socket()), Optional.empty());
            Loader loader = new Loader(
                    new LocalMachine(System.getenv()), Platform.ofThisMachine(), BundleWriter.Space.OF_THE_FILE_SYSTEM);

            loader.load(file, options);
            Loaded again = loader.load(file, options); // a node may have it already

            assertThat(again.did())
                    .first()
                    .isEqualTo("ran ctr --address %s --namespace k8s.io images import - < image"
                            .formatted(containerd.socket()));
            assertThat(containerd.ctr("images", "list", "--quiet").lines()).containsExactly(NAME);
            assertThat(containerd.ctr("images", "list", "name==" + NAME))
                    .contains(sample.image().index().digest().toString())
                    .as("what keeps the kubelet from removing it")
                    .contains("io.cri-containerd.pinned=pinned");
            assertThat(containerd.ctr("images", "check", "name==" + NAME)).contains("complete");
        }
    }
}
