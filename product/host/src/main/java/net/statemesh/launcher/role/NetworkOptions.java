// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.role;

import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.datapath.kernel.Perimeter;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.node.host.EgressRules;
import net.statemesh.node.host.NodeAddresses;
import net.statemesh.node.service.NetworkConfig;

/** Reads the options of {@code run network}. Pure. */
public final class NetworkOptions {
    private NetworkOptions() {}

    public static NetworkConfig config(RoleOptions options) {
        NodeAddresses addresses = new NodeAddresses(
                ZoneAddresses.parse("--range", options.required("--range")),
                range(options, "--address"),
                range(options, "--pod-range"));
        return new NetworkConfig(
                options.required("--node"),
                options.required("--zone"),
                addresses,
                egress(options),
                options.file("--state"),
                options.file("--cni"));
    }

    /** The operator's limits on Internet traffic, all of which are optional. */
    public static EgressRules egress(RoleOptions options) {
        String smtp = options.values().getOrDefault("--allow-smtp", "false");
        if (!smtp.matches("true|false")) {
            throw notAccepted("--allow-smtp", smtp, "true or false");
        }
        String rate = options.values()
                .getOrDefault("--connection-rate", Integer.toString(Perimeter.DEFAULT_CONNECTIONS_PER_SECOND));
        if (!rate.matches("[1-9]\\d{0,5}")) {
            throw notAccepted("--connection-rate", rate, "new connections per second and pod, from 1 to 999999");
        }
        return new EgressRules(
                ranges(options, "--allow-egress"),
                ranges(options, "--deny-egress"),
                Boolean.parseBoolean(smtp),
                Integer.parseInt(rate));
    }

    /** The address or range in a required option. */
    public static Ipv4Range range(RoleOptions options, String name) {
        return parse(name, options.required(name));
    }

    private static List<Ipv4Range> ranges(RoleOptions options, String name) {
        String list = options.text(name);
        return list == null
                ? List.of()
                : Stream.of(list.split(",", -1))
                        .map(text -> parse(name, text.strip()))
                        .toList();
    }

    private static Ipv4Range parse(String name, String text) {
        return Ipv4Range.parse(text)
                .orElseThrow(() ->
                        notAccepted(name, text, "an IPv4 address, or a range without host bits such as 192.0.2.0/24"));
    }

    private static StateMeshException notAccepted(String name, String value, String accepted) {
        return new StateMeshException(
                LauncherErrors.BAD_OPTION,
                name + " '" + value + "' is not accepted.",
                List.of("accepted: " + accepted),
                List.of());
    }
}
