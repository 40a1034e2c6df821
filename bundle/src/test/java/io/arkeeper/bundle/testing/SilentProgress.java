package io.arkeeper.bundle.testing;

import io.arkeeper.bundle.image.ImageProgress;
import io.arkeeper.bundle.image.Layer;
import io.arkeeper.bundle.oci.Platform;

/** Ignores the progress of an image build. */
public final class SilentProgress implements ImageProgress {

    @Override
    public void started(Platform platform, String step) {}

    @Override
    public void finished(Platform platform, Layer layer) {}

    @Override
    public void warn(String warning) {}
}
