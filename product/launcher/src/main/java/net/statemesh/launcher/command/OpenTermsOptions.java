// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import static java.util.Objects.requireNonNullElse;

import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Duration;
import net.statemesh.api.Quantities;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.OpenTerms;
import net.statemesh.cli.WaitOptions;
import net.statemesh.client.Amounts;
import net.statemesh.launcher.LauncherErrors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Mixin for {@code zone open}. An option that is left out keeps the zone's present value. */
final class OpenTermsOptions {
    @Option(names = "--bond", paramLabel = "MESH", description = "Bond that each node locks (initially 10).")
    private @Nullable String bond;

    @Option(
            names = "--max-per-owner",
            paramLabel = "N",
            description = "Limit on the unvouched nodes of one account (initially 8).")
    private @Nullable Integer maxPerOwner;

    @Option(
            names = "--max-per-subnet",
            paramLabel = "N",
            description = "Limit on the unvouched nodes in one /24, or one /48 of IPv6 (initially 4).")
    private @Nullable Integer maxPerSubnet;

    @Option(names = "--max-nodes", paramLabel = "N", description = "Limit on all unvouched nodes (initially 100).")
    private @Nullable Integer maxNodes;

    @Option(
            names = "--max-latency",
            paramLabel = "MS",
            description = "Longest round-trip time from a joining machine (initially 100).")
    private @Nullable Integer maxLatencyMillis;

    @Option(
            names = "--cpu",
            paramLabel = "CORES",
            converter = ResourceOptions.Amount.class,
            description = "CPU that one node may offer (initially 16).")
    private @Nullable Quantity cpu;

    @Option(
            names = "--memory",
            paramLabel = "SIZE",
            converter = ResourceOptions.Amount.class,
            description = "Memory that one node may offer (initially 64Gi).")
    private @Nullable Quantity memory;

    @Option(
            names = "--challenge-interval",
            paramLabel = "TIME",
            converter = WaitOptions.Converter.class,
            description = "Mean time between the challenges of a node, from 5s to 24h (initially 1h).")
    private @Nullable Duration challengeInterval;

    @Option(
            names = "--probation-challenges",
            paramLabel = "N",
            description = "Number of challenges that a node must pass to leave probation (initially 24).")
    private @Nullable Integer probationChallenges;

    @Option(
            names = "--core-speed",
            paramLabel = "N",
            description = "VDF squarings per second that count as one core (initially 100000).")
    private @Nullable Long coreSpeed;

    OpenTerms over(OpenTerms before) {
        try {
            return new OpenTerms(
                    true,
                    bond == null ? before.bondWei() : Amounts.parse(bond),
                    requireNonNullElse(maxPerOwner, before.maxPerOwner()),
                    requireNonNullElse(maxPerSubnet, before.maxPerSubnet()),
                    requireNonNullElse(maxNodes, before.maxNodes()),
                    requireNonNullElse(maxLatencyMillis, before.maxLatencyMillis()),
                    cpu == null ? before.cpuMillis() : Quantities.cpuMillis(cpu),
                    memory == null ? before.memoryBytes() : Quantities.bytes(memory),
                    Math.clamp(
                            requireNonNullElse(challengeInterval, before.challengeInterval())
                                    .toSeconds(),
                            0,
                            Integer.MAX_VALUE),
                    requireNonNullElse(probationChallenges, before.probationChallenges()),
                    requireNonNullElse(coreSpeed, before.coreSpeed()));
        } catch (IllegalArgumentException e) {
            throw new StateMeshException(LauncherErrors.BAD_OPTION, e.getMessage() + ".", "statemesh zone open --help");
        }
    }
}
