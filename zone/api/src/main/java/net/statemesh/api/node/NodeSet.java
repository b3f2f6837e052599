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
 * The election that a zone goes by; kept in the ConfigMap {@code statemesh-system/node-set}. Nodes write their own conditions and labels, so that
 * nothing there can decide who is elected.
 *
 * @param epoch at whose end it was; 0 for none
 * @param time of the block in which it was read
 * @param seats by the names of nodes
 */
public record NodeSet(long epoch, Instant time, Map<String, Seat> seats) {
    public static final NodeSet NONE = new NodeSet(0, Instant.EPOCH, Map.of());

    private static final Seat UNKNOWN =
            new Seat(Seat.State.NOT_ELECTED, 0, "it is not in the last node set that the zone has heard of");
    private static final String EPOCH = ApiGroup.GROUP + "/epoch";
    private static final String TIME = ApiGroup.GROUP + "/block-time";
    private static final Pattern SEAT = Pattern.compile("(\\w+) (\\d+) (.*)");

    public NodeSet {
        seats = Map.copyOf(seats);
    }

    public Seat seatOf(String node) {
        return epoch == 0 ? Seat.WITHOUT_ELECTIONS : seats.getOrDefault(node, UNKNOWN);
    }

    /** How many of the zone's nodes are elected. */
    public int elected() {
        return (int) seats.values().stream()
                .filter(seat -> seat.state() == Seat.State.ELECTED)
                .count();
    }

    /**
     * Whether the zone goes by what it has read, instead of this. Not by the word of a chain's node that is behind; and not when none of its nodes
     * is elected: then rather the way to the chain has failed than every machine, and work has nowhere better to go.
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

    /** IllegalArgumentException for what {@link #toConfigMap} has not written. */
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
