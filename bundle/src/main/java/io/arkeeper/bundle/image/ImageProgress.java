package io.arkeeper.bundle.image;

import io.arkeeper.bundle.oci.Platform;

/** Receives the progress of an image build. */
public interface ImageProgress {

    /** A step starts, e.g. {@code link a Java runtime}. */
    void started(Platform platform, String step);

    void finished(Platform platform, Layer layer);

    void warn(String warning);
}
