// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.api.SystemNames;
import net.statemesh.launcher.network.OuterInterface;

/**
 * The ConfigMap {@code statemesh-system/etcd-sources}. For each control machine's address, it lists those from which the machine
 * connects, which differ if the address is a floating one.
 */
record EtcdSources(Map<String, String> data) {
    private static final String CONFIG_MAP = "etcd-sources";
    /** The key for addresses that the administrator adds. */
    private static final String EXTRA = "extra";
    /** The suffix of the key that says until when a machine that is not a member may connect. */
    private static final String JOINING = ".joining-until";

    private static final Duration JOIN_TIMEOUT = Duration.ofHours(1);
    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern ADDRESS = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");

    /** Asks the control machines to admit one that is about to join. */
    static void announce(KubernetesClient client, String address, List<ControlMember> members, Instant now) {
        update(client, data -> {
            // A mistyped address must not replace the sources of the member that has it.
            String sources = ownSources(members);
            data.merge(
                    address,
                    sources,
                    (present, _) -> ("," + present).endsWith("," + sources) ? present : present + "," + sources);
            data.put(address + JOINING, now.plus(JOIN_TIMEOUT).toString());
        });
    }

    /** Publishes a member's sources, and removes those of machines that have left. */
    static void publish(KubernetesClient client, String address, List<ControlMember> members, Instant now) {
        update(client, data -> new EtcdSources(data).refresh(address, members, now));
    }

    static EtcdSources read(KubernetesClient client) {
        return new EtcdSources(find(client).getData());
    }

    /** Returns whether {@link #publish} would change nothing. */
    boolean isCurrent(String address, List<ControlMember> members, Instant now) {
        EtcdSources next = new EtcdSources(new HashMap<>(data));
        next.refresh(address, members, now);
        return next.equals(this);
    }

    private void refresh(String address, List<ControlMember> members, Instant now) {
        Set<String> admitted = admitted(members, now);
        data.keySet().removeIf(key -> !admitted.contains(key.replace(JOINING, "")));
        data.remove(address + JOINING);
        data.put(address, ownSources(members));
    }

    /** Returns the IPv4 addresses that may reach etcd. Other values are ignored. */
    List<String> allowed(List<ControlMember> members, Instant now) {
        return admitted(members, now).stream()
                .flatMap(key -> Stream.of((key + "," + data.getOrDefault(key, "")).split("[,\\s]+", -1)))
                .filter(ADDRESS.asMatchPredicate())
                .distinct()
                .sorted()
                .toList();
    }

    private Set<String> admitted(List<ControlMember> members, Instant now) {
        Set<String> keys = new HashSet<>(Set.of(EXTRA));
        members.forEach(member -> keys.add(member.address()));
        data.forEach((key, value) -> {
            if (key.endsWith(JOINING) && now.isBefore(Instant.parse(value))) {
                keys.add(key.replace(JOINING, ""));
            }
        });
        return keys;
    }

    private static String ownSources(List<ControlMember> members) {
        Set<String> sources = new TreeSet<>();
        for (ControlMember member : members) {
            try {
                sources.add(OuterInterface.localAddress(member.address()).getHostAddress());
            } catch (IOException _) {
                // Without a route, this machine does not connect to that member.
            }
        }
        return String.join(",", sources);
    }

    private static void update(KubernetesClient client, Consumer<Map<String, String>> change) {
        ConfigMap map = find(client);
        Map<String, String> data = new HashMap<>(map.getData());
        change.accept(data);
        map.setData(data);
        var _ = map.getMetadata().getResourceVersion() == null
                ? client.resource(map).create()
                : client.resource(map).update();
    }

    private static ConfigMap find(KubernetesClient client) {
        ConfigMap empty = new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(SystemNames.NAMESPACE)
                .withName(CONFIG_MAP)
                .endMetadata()
                .withData(Map.of())
                .build();
        return Objects.requireNonNullElse(client.resource(empty).get(), empty);
    }
}
