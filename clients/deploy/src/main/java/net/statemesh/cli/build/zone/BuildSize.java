// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.build.zone;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.function.ToLongFunction;
import net.statemesh.api.Quantities;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import org.jspecify.annotations.Nullable;

/**
 * The CPU and memory of a build's pod, as both its request and its limit.
 *
 * @param cpuMillis 0 for the default, reduced to what the project's quota leaves
 * @param memoryBytes likewise
 */
public record BuildSize(long cpuMillis, long memoryBytes) {
    public static final BuildSize AUTOMATIC = new BuildSize(0, 0);

    /** The part that goes to the container with the builder's files, where only a shell waits. */
    static final BuildSize TOOLS = new BuildSize(50, 32L << 20);

    private static final BuildSize DEFAULT = new BuildSize(1000, 2L << 30);
    private static final BuildSize SMALLEST = new BuildSize(100, 256L << 20);

    /** Parses quantities such as 500m and 4Gi. Null means automatic. */
    public static BuildSize of(@Nullable String cpu, @Nullable String memory) {
        return new BuildSize(
                parse("--build-cpu", cpu, Quantities::cpuMillis, SMALLEST.cpuMillis, "100m or more"),
                parse("--build-memory", memory, Quantities::bytes, SMALLEST.memoryBytes, "256Mi or more"));
    }

    /**
     * Decides the automatic values. If even the smallest size does not fit, the API server refuses the pod and says
     * why.
     */
    BuildSize within(List<JsonNode> quotas) {
        return new BuildSize(
                cpuMillis > 0
                        ? cpuMillis
                        : Math.clamp(left(quotas, "cpu", Quantities::cpuMillis), SMALLEST.cpuMillis, DEFAULT.cpuMillis),
                memoryBytes > 0
                        ? memoryBytes
                        : Math.clamp(
                                left(quotas, "memory", Quantities::bytes), SMALLEST.memoryBytes, DEFAULT.memoryBytes));
    }

    private static long left(List<JsonNode> quotas, String resource, ToLongFunction<Quantity> unit) {
        long left = Long.MAX_VALUE;
        for (JsonNode quota : quotas) {
            for (String name : List.of(resource, "requests." + resource, "limits." + resource)) {
                JsonNode hard = quota.at("/spec/hard").path(name);
                if (!hard.isMissingNode()) {
                    String used = quota.at("/status/used").path(name).asText("0");
                    left = Math.min(
                            left, unit.applyAsLong(new Quantity(hard.asText())) - unit.applyAsLong(new Quantity(used)));
                }
            }
        }
        return left;
    }

    private static long parse(
            String flag, @Nullable String text, ToLongFunction<Quantity> unit, long least, String accepted) {
        if (text == null) {
            return 0;
        }
        long value;
        try {
            value = unit.applyAsLong(new Quantity(text));
        } catch (IllegalArgumentException | ArithmeticException _) {
            value = 0;
        }
        if (value < least) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    flag + " is '" + text + "': the accepted value is a quantity of " + accepted + ".",
                    "for example: --build-cpu 2 --build-memory 4Gi");
        }
        return value;
    }

    BuildSize withoutTools() {
        return new BuildSize(cpuMillis - TOOLS.cpuMillis, memoryBytes - TOOLS.memoryBytes);
    }

    String cpu() {
        return cpuMillis + "m";
    }

    String memory() {
        return (memoryBytes >> 20) + "Mi";
    }

    @Override
    public String toString() {
        return cpu() + " CPU and " + memory() + " of memory";
    }
}
