package io.arkeeper.charts;

import org.junit.jupiter.api.Tag;

/** The oldest Helm that the chart supports. It prints notes only with a cluster. */
@Tag("internet") // fetches Helm
class Helm317IT extends RealHelmContract {

    Helm317IT() {
        super(RealHelm.V3_17);
    }
}
