package io.arkeeper.core.life;

import io.arkeeper.core.election.EnsembleRecord;

/**
 * The record outside the volumes.
 *
 * @param entries all that was committed when it was written. No rule sees them
 */
record Noted(int ensemble, Config config, long epoch, long zxid, long entries) {

    EnsembleRecord real() {
        return EnsembleRecord.ofTerm(Volume.id(ensemble).orElseThrow(), config.real(), epoch, zxid);
    }
}
