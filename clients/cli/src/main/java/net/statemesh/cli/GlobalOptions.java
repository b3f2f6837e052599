// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** Options that every command takes, before or after its name. */
public final class GlobalOptions {
    @Option(
            names = "--data",
            paramLabel = "DIR",
            scope = ScopeType.INHERIT,
            description = "Zone folder (default: STATEMESH_DATA, then the current zone).")
    @Nullable
    Path data;

    @Option(
            names = {"-q", "--quiet"},
            scope = ScopeType.INHERIT,
            description = "Print only results and errors.")
    boolean quiet;

    @Option(names = "--debug", scope = ScopeType.INHERIT, description = "Print stack traces with errors.")
    boolean debug;

    @Option(
            names = "--show-config",
            scope = ScopeType.INHERIT,
            description = "Print every setting and its source, then exit.")
    boolean showConfig;

    boolean showConfig() {
        return showConfig;
    }

    /** Returns only the flag's value. {@link ZoneContext} also considers the environment and the configuration file. */
    public @Nullable Path data() {
        return data;
    }

    public boolean quiet() {
        return quiet;
    }

    public boolean debug() {
        return debug;
    }
}
