package io.arkeeper.bundle.image;

import io.arkeeper.bundle.oci.Platform;

/** Receives the progress of an image build. */
public interface ImageProgress {

    /** Ignores the progress. */
    ImageProgress SILENT = new ImageProgress() {
        @Override
        public void started(Platform platform, String step) {}

        @Override
        public void finished(Platform platform, Layer layer) {}

        @Override
        public void warn(String warning) {}
    };

    /** A step starts, e.g. {@code link a Java runtime}. */
    void started(Platform platform, String step);

    void finished(Platform platform, Layer layer);

    void warn(String warning);
}
