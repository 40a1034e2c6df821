package io.arkeeper.cli.kube.overlap;

/**
 * One selector that matches pods of two owners.
 *
 * @param isHarmful whether an ensemble must not be installed like this
 * @param sentence what selects what, and with which effect; without a full stop
 * @param advice the ways out
 */
public record Overlap(boolean isHarmful, String sentence, String advice) {}
