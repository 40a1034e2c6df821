package io.arkeeper.cli.command;

import picocli.CommandLine.Option;

/** For the commands that stop pods. */
public final class SkipPreflightOption {

    @Option(
            names = "--skip-preflight",
            description =
                    "Stop pods even if a check says that their successors cannot start, for example because an admission policy denies them.")
    public boolean given;
}
