// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.node;

import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.Ipv4Range;

/**
 * The address plan of a zone on several machines, which follows from one range. The first 256th of the range is for
 * machines, and the last quarter is for Services. Each node gets a /24 of the rest for its pods. It only computes
 * addresses; callers track which indexes are in use.
 *
 * @param range a private range from /10 to /16
 */
public record ZoneAddresses(Ipv4Range range) {
    /** The key of the range in the zone's ConfigMap. Only zones that run StateMesh's network service have it. */
    public static final String SETTING = "range";

    /** The range is not accepted, or has no address left. */
    public static final ErrorCode INVALID = new ErrorCode("SM-NETWORK-001", ErrorKind.USER);

    private static final List<Ipv4Range> PRIVATE = Stream.of(
                    "10.0.0.0/8", "100.64.0.0/10", "172.16.0.0/12", "192.168.0.0/16")
            .map(Ipv4Range::of)
            .toList();

    /** The default range has space for 6,112 nodes, and does not overlap the ranges of local zones. */
    public static final ZoneAddresses DEFAULT = new ZoneAddresses(Ipv4Range.of("10.32.0.0/11"));

    /** The Service quarter of a /10 is a /12, the largest Service range that every version of Kubernetes accepts. */
    private static final int MIN_PREFIX = 10;

    private static final int MAX_PREFIX = 16;

    /** The prefix length of a node's pod range. */
    public static final int POD_PREFIX = 24;

    private static final int POD_ADDRESSES = 256;
    private static final int FIRST_EDGE_INDEX = 10;

    public ZoneAddresses {
        if (!isAccepted(range)) {
            throw notAccepted(SETTING, range.toString());
        }
    }

    /** Reads a range in CIDR notation. Throws {@link #INVALID}, naming {@code field}. */
    public static ZoneAddresses parse(String field, String text) {
        return new ZoneAddresses(
                Ipv4Range.parse(text).filter(ZoneAddresses::isAccepted).orElseThrow(() -> notAccepted(field, text)));
    }

    /** The addresses of all machines in the zone's WireGuard mesh. */
    public Ipv4Range machines() {
        return new Ipv4Range(range.first(), range.prefix() + 8);
    }

    /**
     * The first eighth of {@link #machines()}, for control machines and routers. The ingress rules of network policies
     * do not block these addresses.
     */
    public Ipv4Range control() {
        return new Ipv4Range(range.first(), machines().prefix() + 3);
    }

    /** The virtual addresses of Services. */
    public Ipv4Range services() {
        return new Ipv4Range(range.first() + size(range) / 4 * 3, range.prefix() + 2);
    }

    /** The address that Kubernetes gives to the Service {@code default/kubernetes}. */
    public Ipv4Range apiService() {
        return new Ipv4Range(services().first() + 1, Integer.SIZE);
    }

    public int maxNodes() {
        return (size(range) - size(machines()) - size(services())) / POD_ADDRESSES;
    }

    /** The address of a control machine, counted from 0. */
    public Ipv4Range controlAddress(int index) {
        requireIndex(index, size(control()) - 1, "control machines");
        return new Ipv4Range(range.first() + 1 + index, Integer.SIZE);
    }

    public int maxEdges() {
        return size(control()) - 1 - FIRST_EDGE_INDEX;
    }

    /** The address of an edge machine, counted from 0. */
    public Ipv4Range edgeAddress(int index) {
        requireIndex(index, maxEdges(), "edge machines");
        return controlAddress(FIRST_EDGE_INDEX + index);
    }

    /** The address of a node, counted from 0. */
    public Ipv4Range nodeAddress(int index) {
        requireIndex(index, maxNodes(), "nodes");
        return new Ipv4Range(range.first() + size(control()) + 1 + index, Integer.SIZE);
    }

    /** The pod range of a node, counted from 0. */
    public Ipv4Range podRange(int index) {
        requireIndex(index, maxNodes(), "nodes");
        return new Ipv4Range(range.first() + size(machines()) + index * POD_ADDRESSES, POD_PREFIX);
    }

    /** The address of the node that has this pod range. */
    public Ipv4Range nodeAddressOf(Ipv4Range pods) {
        return nodeAddress((pods.first() - podRange(0).first()) / POD_ADDRESSES);
    }

    /** Whether this is the pod range of some node. */
    public boolean isPodRange(Ipv4Range pods) {
        return pods.prefix() == POD_PREFIX
                && range.contains(pods)
                && !machines().overlaps(pods)
                && !services().overlaps(pods);
    }

    @Override
    public String toString() {
        return range.toString();
    }

    private void requireIndex(int index, int count, String what) {
        if (index < 0 || index >= count) {
            throw new StateMeshException(
                    INVALID,
                    "the zone's range " + range + " has addresses for only " + count + " " + what + ".",
                    List.of(),
                    List.of("remove a machine, or create a zone with a larger range"));
        }
    }

    private static int size(Ipv4Range addresses) {
        return 1 << (Integer.SIZE - addresses.prefix());
    }

    private static boolean isAccepted(Ipv4Range range) {
        return range.prefix() >= MIN_PREFIX
                && range.prefix() <= MAX_PREFIX
                && PRIVATE.stream().anyMatch(each -> each.contains(range));
    }

    private static StateMeshException notAccepted(String field, String text) {
        return new StateMeshException(
                INVALID,
                field + " '" + text + "' is not accepted.",
                List.of("accepted: a private IPv4 range from /10 to /16 without host bits, such as " + DEFAULT),
                List.of("choose a range that no network of the zone's machines uses"));
    }
}
