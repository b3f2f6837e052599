// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.api.source.SourceSettings;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Mixin for the settings that the first build of a connection gives to its application. */
final class SourceFlags {
    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "Port that the application listens on. It gets a public URL.")
    private @Nullable Integer port;

    @Option(names = "--replicas", paramLabel = "N", description = "Number of replicas.")
    private @Nullable Integer replicas;

    @Option(names = "--cpu", paramLabel = "CORES", description = "CPU of each replica, such as 500m or 2.")
    private @Nullable String cpu;

    @Option(names = "--memory", paramLabel = "BYTES", description = "Memory of each replica, such as 128Mi or 2Gi.")
    private @Nullable String memory;

    @Option(
            names = {"-e", "--env"},
            paramLabel = "NAME=VALUE",
            description = "Environment variable. One that looks like a credential is stored in a Secret. Repeatable.")
    private Map<String, String> env = new LinkedHashMap<>();

    @Option(
            names = "--database",
            paramLabel = "NAME[:VARIABLE]",
            description = "Set DATABASE_URL, REDIS_URL or VARIABLE to the URL of this database. Repeatable.")
    private List<String> databases = new ArrayList<>();

    @Option(
            names = "--release-command",
            paramLabel = "LINE",
            description = "Command to run before each release starts, such as a migration.")
    private @Nullable String releaseCommand;

    SourceSettings settings() {
        return new SourceSettings(
                port, replicas, cpu, memory, env, null, List.of(), List.of(), databases, releaseCommand);
    }

    boolean isEmpty() {
        return settings().equals(SourceSettings.DEFAULT);
    }
}
