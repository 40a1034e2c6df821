package io.arkeeper.cli.ensemble.doctor;

import io.arkeeper.core.json.Labelled;

/** How urgent a finding is, the most urgent first. */
public enum Severity implements Labelled {
    /** Writes have stopped, or data or clients are in danger. */
    CRITICAL,
    /** It needs an action, and clients are served meanwhile. */
    WARNING,
    /** It ends by itself, or does no harm. */
    INFO
}
