// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import com.fasterxml.jackson.databind.node.ObjectNode;
import net.statemesh.api.database.DatabaseSpec;
import net.statemesh.cli.store.TypedSize;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Mixin for the resources of a database. */
final class SizeFlags {
    @Option(
            names = "--size",
            paramLabel = "SIZE",
            description =
                    "Size of the volume, which can only grow. A new database has " + DatabaseSpec.DEFAULT_SIZE + ".")
    private @Nullable String size;

    @Option(
            names = "--cpu",
            paramLabel = "CORES",
            description = "Reserved CPU, such as 500m or 2. A new database has " + DatabaseSpec.DEFAULT_CPU + ".")
    private @Nullable String cpu;

    @Option(
            names = "--memory",
            paramLabel = "SIZE",
            description = "Memory of the server. A new database has " + DatabaseSpec.DEFAULT_MEMORY + ".")
    private @Nullable String memory;

    boolean isEmpty() {
        return size == null && cpu == null && memory == null;
    }

    void applyTo(ObjectNode spec) {
        if (size != null) {
            spec.put("size", TypedSize.of("--size", size).toString());
        }
        if (memory != null) {
            spec.put("memory", TypedSize.of("--memory", memory).toString());
        }
        if (cpu != null) {
            spec.put("cpu", TypedSize.cores("--cpu", cpu).toString());
        }
    }
}
