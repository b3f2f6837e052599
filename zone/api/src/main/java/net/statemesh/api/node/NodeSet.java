// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.node;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.SystemNames;

/**
 * The result of the election in which the blockchain chooses the nodes that take a zone's new replicas. A node that is
 * not elected keeps its running replicas, unless it is jailed or has no tower. The result is stored in the ConfigMap
 * {@code statemesh-system/node-set}, which only the master writes. Node conditions and labels cannot hold it, because
 * nodes write those themselves.
 *
 * @param epoch the chain's epoch at whose end the election took place; 0 for none, which admits every node
 * @param time the timestamp of the block at which it was read
 * @param seats the election status by node name
 */
public record NodeSet(long epoch, Instant time, Map<String, Seat> seats) {
    public static final NodeSet NONE = new NodeSet(0, Instant.EPOCH, Map.of());

    private static final Seat UNKNOWN =
            new Seat(Seat.State.NOT_ELECTED, 0, "it is not in the last node set that the zone has read");
    private static final String EPOCH = ApiGroup.GROUP + "/epoch";
    private static final String TIME = ApiGroup.GROUP + "/block-time";
    private static final Pattern SEAT = Pattern.compile("(\\w+) (\\d+) (.*)");

    public NodeSet {
        seats = Map.copyOf(seats);
    }

    public Seat seatOf(String node) {
        return epoch == 0 ? Seat.WITHOUT_ELECTIONS : seats.getOrDefault(node, UNKNOWN);
    }

    public int elected() {
        return (int) seats.values().stream()
                .filter(seat -> seat.state() == Seat.State.ELECTED)
                .count();
    }

    /**
     * Whether a newly read result should replace this one. An older result, from a lagging chain node, is ignored. So
     * is a result with no elected node: it is likelier that the nodes cannot reach the chain than that all have failed,
     * and replicas would have nowhere to run.
     */
    public boolean yieldsTo(NodeSet read) {
        return !read.time.isBefore(time) && read.elected() > 0 && (read.epoch != epoch || !read.seats.equals(seats));
    }

    public ConfigMap toConfigMap() {
        Map<String, String> data = new TreeMap<>();
        seats.forEach((node, seat) -> data.put(node, seat.state().reason() + " " + seat.height() + " " + seat.why()));
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(SystemNames.NAMESPACE)
                .withName(SystemNames.NODE_SET_CONFIG_MAP)
                .addToAnnotations(EPOCH, Long.toString(epoch))
                .addToAnnotations(TIME, Long.toString(time.getEpochSecond()))
                .endMetadata()
                .withData(data)
                .build();
    }

    /** Parses the output of {@link #toConfigMap}. Throws IllegalArgumentException for anything else. */
    public static NodeSet from(ConfigMap configMap) {
        Map<String, String> annotations = configMap.getMetadata().getAnnotations();
        Map<String, Seat> seats = new HashMap<>();
        configMap.getData().forEach((node, text) -> seats.put(node, seat(node, text)));
        return new NodeSet(
                Long.parseLong(annotations.getOrDefault(EPOCH, "")),
                Instant.ofEpochSecond(Long.parseLong(annotations.getOrDefault(TIME, ""))),
                seats);
    }

    private static Seat seat(String node, String text) {
        Matcher parts = SEAT.matcher(text);
        return Seat.State.ofReason(parts.matches() ? parts.group(1) : "")
                .map(state -> new Seat(state, Long.parseLong(parts.group(2)), parts.group(3)))
                .orElseThrow(() -> new IllegalArgumentException(
                        node + " is '" + text + "'; the accepted value is REASON HEIGHT WHY"));
    }
}
