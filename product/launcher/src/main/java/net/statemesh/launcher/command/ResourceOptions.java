// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import io.fabric8.kubernetes.api.model.Quantity;
import net.statemesh.api.Quantities;
import net.statemesh.join.protocol.Allocatable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Mixin for inviting and joining: the resources that the pods of a node may use. */
final class ResourceOptions {
    @Option(
            names = "--cpu",
            paramLabel = "CORES",
            converter = Amount.class,
            description =
                    "CPU for the node's pods, such as 4 or 1500m (default: 16 in an invitation; a node offers all but a reserve).")
    private @Nullable Quantity cpu;

    @Option(
            names = "--memory",
            paramLabel = "SIZE",
            converter = Amount.class,
            description =
                    "Memory for the node's pods, such as 8Gi (default: 64Gi in an invitation; a node offers all but a reserve).")
    private @Nullable Quantity memory;

    Allocatable limit(Allocatable defaults) {
        return new Allocatable(
                cpu == null ? defaults.cpuMillis() : Quantities.cpuMillis(cpu),
                memory == null ? defaults.memoryBytes() : Quantities.bytes(memory));
    }

    /** Parses a Kubernetes quantity. */
    static final class Amount implements ITypeConverter<Quantity> {
        @Override
        public Quantity convert(String text) {
            if (!text.matches("\\d{1,18}(\\.\\d{1,9})?([KMGT]i|[mkMGT])?")) {
                throw new TypeConversionException("'" + text + "' is not a quantity such as 4, 1500m or 8Gi");
            }
            return new Quantity(text);
        }
    }
}
