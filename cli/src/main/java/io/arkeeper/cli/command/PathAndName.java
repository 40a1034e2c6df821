package io.arkeeper.cli.command;

import io.arkeeper.cli.ensemble.ReleaseName;
import io.arkeeper.cli.operation.backup.ZnodePath;
import io.arkeeper.core.InvalidSetting;
import picocli.CommandLine.Parameters;

/** The parameters PATH and NAME. They may come in either order, because {@code restore} takes NAME first. */
public final class PathAndName {

    @Parameters(index = "0", paramLabel = "PATH", description = "The znode. It may also follow NAME.")
    String first;

    @Parameters(
            index = "1",
            paramLabel = "NAME",
            arity = "0..1",
            defaultValue = ReleaseName.DEFAULT,
            description = "Name of the release (default: ${DEFAULT-VALUE}).")
    String second;

    /** @param command its name, for the message about a second path */
    public String path(String command) {
        String path = ZnodePath.of("PATH", isNameFirst() ? second : first);
        if (second.startsWith("/") && !isNameFirst()) {
            throw new InvalidSetting(command + " takes one path; run it for each, or for their common parent");
        }
        return path;
    }

    public ReleaseName name() {
        return new ReleaseName(isNameFirst() ? first : second);
    }

    private boolean isNameFirst() {
        return second.startsWith("/") && !first.startsWith("/");
    }
}
