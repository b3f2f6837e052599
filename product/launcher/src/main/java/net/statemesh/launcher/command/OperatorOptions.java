// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.datapath.kernel.Perimeter;
import net.statemesh.launcher.join.NodeSettings;
import net.statemesh.launcher.role.NetworkOptions;
import net.statemesh.launcher.role.RoleOptions;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** Mixin for {@code node join} and {@code node set}: the settings that can change on a running node. */
final class OperatorOptions {
    @Option(
            names = "--allow-egress",
            paramLabel = "CIDR,...",
            description = "Private networks that pods may reach (default: the previous value, or none).")
    private @Nullable String allowEgress;

    @Option(
            names = "--deny-egress",
            paramLabel = "CIDR,...",
            description = "Public networks that pods may not reach (default: the previous value, or none).")
    private @Nullable String denyEgress;

    @Option(
            names = "--allow-smtp",
            negatable = true,
            description = "Let pods connect to port 25 (default: the previous value, or off).")
    private @Nullable Boolean allowSmtp;

    @Option(
            names = "--connection-rate",
            paramLabel = "N",
            description = "New Internet connections per second and pod (default: the previous value, or "
                    + Perimeter.DEFAULT_CONNECTIONS_PER_SECOND + ").")
    private @Nullable String connectionRate;

    @Option(
            names = "--" + OperatorSettings.ISOLATION,
            paramLabel = "LEVEL",
            description =
                    "Run only pods with at least this isolation: none, user-namespace or sandbox (default: the previous value, or none).")
    private @Nullable String isolation;

    @Option(
            names = "--" + OperatorSettings.EGRESS,
            paramLabel = "PATH",
            description =
                    "How pods reach the Internet: direct, or zone to keep their traffic off this address (default: the previous value, or direct).")
    private @Nullable String egress;

    @Option(
            names = "--" + OperatorSettings.BANDWIDTH,
            paramLabel = "RATE",
            description = "Bandwidth limit in bits per second, such as 100M (default: the previous value, or none).")
    private @Nullable String bandwidth;

    @Option(
            names = "--" + OperatorSettings.MONTHLY_TRAFFIC,
            paramLabel = "SIZE",
            description = "Traffic limit in bytes per month, such as 2T (default: the previous value, or none).")
    private @Nullable String monthlyTraffic;

    @Option(
            names = "--" + OperatorSettings.DISK,
            paramLabel = "SIZE",
            description =
                    "Disk limit for images, pods and volumes, such as 200Gi (default: the previous value, or none).")
    private @Nullable String disk;

    @Option(
            names = "--" + OperatorSettings.REFUSED_PROJECTS,
            paramLabel = "NAME,...",
            description = "Projects that may not run on this node (default: the previous value, or none).")
    private @Nullable String refusedProjects;

    @Option(
            names = "--" + OperatorSettings.REFUSED_IMAGES,
            paramLabel = "IMAGE,...",
            description =
                    "Repositories, tagged images or digests that may not run on this node (default: the previous value, or none).")
    private @Nullable String refusedImages;

    static void reject(CommandSpec command, String situation) {
        InapplicableOptions.reject(
                command,
                situation,
                CommandSpec.forAnnotatedObject(new OperatorOptions()).options().stream()
                        .map(option -> option.longestName())
                        .toArray(String[]::new));
    }

    NodeSettings given(String cgroupRoot, String binaries) {
        Map<String, String> given = new HashMap<>();
        Optional.ofNullable(isolation).ifPresent(value -> given.put(OperatorSettings.ISOLATION, value));
        Optional.ofNullable(egress).ifPresent(value -> given.put(OperatorSettings.EGRESS, value));
        Optional.ofNullable(bandwidth).ifPresent(value -> given.put(OperatorSettings.BANDWIDTH, value));
        Optional.ofNullable(monthlyTraffic).ifPresent(value -> given.put(OperatorSettings.MONTHLY_TRAFFIC, value));
        Optional.ofNullable(disk).ifPresent(value -> given.put(OperatorSettings.DISK, value));
        Optional.ofNullable(refusedProjects).ifPresent(value -> given.put(OperatorSettings.REFUSED_PROJECTS, value));
        Optional.ofNullable(refusedImages).ifPresent(value -> given.put(OperatorSettings.REFUSED_IMAGES, value));
        return new NodeSettings(cgroupRoot, binaries, egressOptions(), given);
    }

    /** The options that were given. An empty value removes a stored one. */
    private Map<String, String> egressOptions() {
        Map<String, String> given = new HashMap<>();
        Optional.ofNullable(allowEgress).ifPresent(value -> given.put("--allow-egress", value));
        Optional.ofNullable(denyEgress).ifPresent(value -> given.put("--deny-egress", value));
        Optional.ofNullable(allowSmtp).ifPresent(value -> given.put("--allow-smtp", value.toString()));
        Optional.ofNullable(connectionRate).ifPresent(value -> given.put("--connection-rate", value));
        Map<String, String> toValidate = new HashMap<>(given);
        toValidate.values().removeIf(String::isEmpty);
        NetworkOptions.egress(new RoleOptions(toValidate));
        return given;
    }
}
