package io.arkeeper.cli.adopt;

import io.arkeeper.cli.command.ReleaseName;
import io.arkeeper.cli.command.ValuesOptions;
import java.time.Duration;

/**
 * The options of {@code adopt} that mean the same on this machine and in a cluster.
 *
 * @param timeout for each step that waits for the new members
 */
public record AdoptRequest(
        ReleaseName name,
        ValuesOptions values,
        boolean abort,
        boolean followOnly,
        boolean acceptLoss,
        boolean yes,
        Duration timeout) {}
