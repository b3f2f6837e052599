// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.node;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Namespace;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.SystemNames;
import net.statemesh.machine.Ipv4Range;

/**
 * The ConfigMap whose existence makes control and edge machines forward the Internet traffic of pods.
 *
 * @param allowed exceptions from a gateway's private and directly connected networks
 * @param denied further blocked ranges, which take precedence
 */
public record EgressSettings(List<Ipv4Range> allowed, List<Ipv4Range> denied) {
    public static final String NAME = "egress";

    /** The label of a project's namespace that holds its fixed address. Owners cannot change their namespace. */
    public static final String ADDRESS_LABEL = "statemesh.net/egress-address";

    /** A gateway announces its fixed addresses in one datagram. */
    public static final int MAX_ADDRESSES = 256;

    private static final Ipv4Range UNUSABLE = Ipv4Range.of("240.0.0.1");
    private static final List<Ipv4Range> NOT_SOURCES = Stream.of(
                    "0.0.0.0/8", "127.0.0.0/8", "169.254.0.0/16", "224.0.0.0/3")
            .map(Ipv4Range::of)
            .toList();

    /** A malformed list denies every destination. */
    public static EgressSettings from(ConfigMap stored) {
        try {
            return new EgressSettings(
                    ranges(stored.getData().getOrDefault("allow", "")),
                    ranges(stored.getData().getOrDefault("deny", "")));
        } catch (IllegalArgumentException e) {
            return new EgressSettings(List.of(), List.of(new Ipv4Range(0, 0)));
        }
    }

    public ConfigMap toConfigMap() {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(SystemNames.NAMESPACE)
                .withName(NAME)
                .endMetadata()
                .withData(Map.of("allow", text(allowed), "deny", text(denied)))
                .build();
    }

    /** Parses a comma-separated list, or throws IllegalArgumentException. */
    public static List<Ipv4Range> ranges(String text) {
        return text.isBlank()
                ? List.of()
                : Stream.of(text.split(",", -1))
                        .map(String::strip)
                        .map(Ipv4Range::of)
                        .toList();
    }

    public static Optional<Ipv4Range> parseAddress(String text) {
        return Ipv4Range.parse(text)
                .filter(address ->
                        address.prefix() == Integer.SIZE && NOT_SOURCES.stream().noneMatch(address::overlaps));
    }

    /** A malformed label yields an address that no gateway holds, so that the project does not use another one. */
    public static Optional<Ipv4Range> fixedAddress(Namespace namespace) {
        return Optional.ofNullable(namespace.getMetadata().getLabels().get(ADDRESS_LABEL))
                .map(text -> parseAddress(text).orElse(UNUSABLE));
    }

    private static String text(List<Ipv4Range> ranges) {
        return ranges.stream().map(Ipv4Range::toString).collect(Collectors.joining(","));
    }
}
