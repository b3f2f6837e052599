// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.kernel;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import net.statemesh.datapath.changes.Delta;
import net.statemesh.datapath.changes.Derived;
import net.statemesh.datapath.kernel.Refused.Cause;
import net.statemesh.datapath.policy.PodGroup;
import net.statemesh.datapath.policy.PolicyCompiler.Walls;
import net.statemesh.datapath.policy.Rule;
import net.statemesh.datapath.policy.Rule.Peers;
import net.statemesh.datapath.policy.Ruleset;
import net.statemesh.datapath.service.ServicePort;
import net.statemesh.machine.FileTree;
import net.statemesh.machine.Ipv4Range;

/**
 * Loads the eBPF programs for network policies and Services, and maintains their maps. Programs and maps are pinned, so
 * they keep working unchanged while no agent runs. The layouts must match {@code maps.h}. Map access is synchronized.
 */
public final class Datapath implements AutoCloseable {
    /**
     * The pin folder, which must change with the map layout. Running programs keep their old maps until they are
     * replaced.
     */
    private static final String LAYOUT = "walls-2";

    private static final List<String> EARLIER_LAYOUTS = List.of("walls-1");

    private static final String OBJECT = "/walls.bpf.o";
    private static final int EVERYONE = 0;
    private static final int PODS = 1;
    private static final int OUTSIDE = 2;
    private static final int INCOMING = 0;
    private static final int PLACE_BYTES = 52;

    /** In the order of {@code enum refused}. */
    private static final List<Cause> CAUSES =
            List.of(Cause.POLICY, Cause.POLICY, Cause.DNS_RATE, Cause.BLOCKED_RANGE, Cause.SMTP, Cause.CONNECTION_RATE);

    private final LoadedObject object;
    private final Hooks hooks;
    private final int fromPod;
    private final int toPod;
    private final KernelMap pods;
    private final KernelMap changes;
    private final KernelMap nearby;
    private final SyncedMap groups;
    private final Derived<PodGroup, PodGroup> listedGroups = new Derived<>(Function.identity());
    private final Derived<ServicePort, ServicePort> listedPorts = new Derived<>(Function.identity());
    private final KernelMap members;
    private final KernelMap rules;
    private final KernelMap refusals;
    private final KernelMap blocked;
    private final KernelMap peers;
    private final TrafficCounters traffic;
    private final ServiceMaps services;
    private boolean closed;

    /**
     * Loads the programs and reuses existing pinned maps.
     *
     * @param pins a folder on a BPF file system
     */
    public Datapath(Path pins, Place place) {
        this(pins, place, Perimeter.ofLocalZone(place));
    }

    /** Loads the programs for a node that does not trust all other nodes. */
    public Datapath(Path pins, Place place, Perimeter perimeter) {
        Libbpf libbpf = new Libbpf();
        hooks = new Hooks(libbpf, pins.resolve("links"));
        object = new LoadedObject(libbpf, OBJECT, pins.resolve(LAYOUT));
        // libbpf would otherwise log an error for each hook that already exists.
        libbpf.disableLogging();
        fromPod = object.program("from_pod");
        toPod = object.program("to_pod");
        pods = object.map("pods", 4, 40);
        changes = object.map("changes", 4, 4);
        nearby = object.map("nearby", 4, 12);
        groups = new SyncedMap(object.map("groups", 4, 16));
        members = object.map("members", 16, 1);
        rules = object.map("rules", 16, 24);
        refusals = object.map("refusals", 12, 8);
        int processors = Libbpf.call(libbpf.code("libbpf_num_possible_cpus"));
        traffic = new TrafficCounters(
                object.map("counters", 4, TrafficCounters.BYTES * processors),
                object.map("traffic", 4, TrafficCounters.BYTES * processors),
                object.map("region_bytes", 4, RegionMaps.COUNTER_BYTES * processors),
                processors,
                pods.present());
        services = new ServiceMaps(object::map);
        blocked = object.map("blocked", 8, 1);
        peers = object.map("peers", 16, 8);
        object.map("place", 4, PLACE_BYTES).put(Map.of(Layout.number(0), place(place, perimeter)));
        forgetEarlier(pins);
    }

    /**
     * A pod and its compiled policies.
     *
     * @param reachesApi whether it may connect to the API server, subject to those policies
     */
    public record Walled(PodLink link, Walls walls, boolean reachesApi) {

        public Walled(PodLink link, Walls walls) {
            this(link, walls, false);
        }
    }

    /**
     * Attaches or replaces both programs on a pod's veth. They drop all packets of a pod that the pinned maps lack,
     * until {@link #apply} adds it.
     */
    public synchronized void attach(int link) {
        requireOpen();
        hooks.attach(link, fromPod, toPod);
    }

    /**
     * Replaces the policies of all pods. Established connections continue. Entries are added before references to them
     * and removed afterwards, so no packet sees a dangling reference.
     *
     * @param sets the group IDs of each set that the rules reference
     */
    public synchronized void apply(List<Walled> wanted, List<PodGroup> all, Map<Long, Set<Long>> sets) {
        apply(wanted, listedGroups.update(all).delta(), sets);
    }

    /**
     * Installs policies, given all pods and sets but only the changed groups. The first delta must add every group. Do
     * not mix this with the list overload. The next call completes a failed write without needing the changes again.
     */
    public synchronized void apply(List<Walled> wanted, Delta<PodGroup> changed, Map<Long, Set<Long>> sets) {
        requireOpen();
        groups.record(changed, Datapath::identities);
        Map<ByteBuffer, ByteBuffer> membersWanted = new HashMap<>();
        sets.forEach((set, ids) -> ids.forEach(id -> membersWanted.put(
                Layout.struct(16).putLong(set).putLong(id).flip(),
                Layout.struct(1).put((byte) 1).flip())));
        Map<ByteBuffer, ByteBuffer> rulesWanted = new HashMap<>();
        Map<ByteBuffer, ByteBuffer> podsWanted = new HashMap<>();
        Map<ByteBuffer, ByteBuffer> nearbyWanted = new HashMap<>();
        for (Walled pod : wanted) {
            addRules(rulesWanted, pod.walls().ingress());
            addRules(rulesWanted, pod.walls().egress());
            ByteBuffer link = Layout.number(pod.link().index());
            podsWanted.put(link, pod(pod, traffic.of(link)));
            if (!pod.link().isHeld()) {
                nearbyWanted.put(Layout.address(pod.link().address()), near(pod.link()));
            }
        }
        groups.putChanged();
        members.put(membersWanted);
        rules.put(rulesWanted);
        pods.put(podsWanted);
        nearby.put(nearbyWanted);
        nearby.keepOnly(nearbyWanted);
        boolean isAnyGone = pods.keepOnly(podsWanted);
        traffic.keepOnly(podsWanted.keySet());
        rules.keepOnly(rulesWanted);
        members.keepOnly(membersWanted);
        groups.removeObsolete();
        invalidateFastPath();
        if (isAnyGone) {
            hooks.forgetGone();
        }
    }

    /**
     * Replaces the pods of other zones that local projects may reach. The namespace of each group is the local project.
     */
    public synchronized void peer(List<PodGroup> remote) {
        requireOpen();
        Map<ByteBuffer, ByteBuffer> wanted = RegionMaps.peers(remote);
        peers.keepOnly(wanted);
        peers.put(wanted);
    }

    /** Replaces the Service ports. Open TCP connections keep their replicas. */
    public synchronized void balance(List<ServicePort> wanted) {
        balance(listedPorts.update(wanted).delta());
    }

    /**
     * Applies changed Service ports; the first delta must add all of them. The next call completes a failed write
     * without needing them again.
     */
    public synchronized void balance(Delta<ServicePort> changed) {
        requireOpen();
        services.apply(changed);
        invalidateFastPath();
    }

    /**
     * Replaces the ranges outside the zone that no pod may reach, except for the pods of {@link #peer}. This also cuts
     * established connections.
     */
    public synchronized void block(Collection<Ipv4Range> ranges) {
        requireOpen();
        Map<ByteBuffer, ByteBuffer> wanted = new HashMap<>();
        ranges.forEach(range -> wanted.put(
                Layout.struct(8)
                        .putInt(range.prefix())
                        .put(Layout.network(range.first()))
                        .flip(),
                Layout.struct(1).put((byte) 1).flip()));
        blocked.put(wanted);
        blocked.keepOnly(wanted);
    }

    /** Returns each pod's traffic by interface index. */
    public synchronized Map<Integer, Traffic> traffic() {
        requireOpen();
        return traffic.read();
    }

    /** Returns the drops since the last call. */
    public synchronized List<Refused> takeRefused() {
        requireOpen();
        List<Refused> found = new ArrayList<>();
        refusals.take().forEach((key, count) -> {
            ByteBuffer refusal = key.duplicate().order(ByteOrder.nativeOrder());
            int link = refusal.getInt();
            int remote = refusal.order(ByteOrder.BIG_ENDIAN).getInt();
            refusal.order(ByteOrder.nativeOrder());
            int port = Short.toUnsignedInt(refusal.getShort());
            int protocol = Byte.toUnsignedInt(refusal.get());
            int why = refusal.get();
            found.add(new Refused(
                    link,
                    new Ipv4Range(remote, Integer.SIZE).toString(),
                    port,
                    protocol,
                    why != INCOMING,
                    CAUSES.get(why),
                    count.duplicate().order(ByteOrder.nativeOrder()).getLong()));
        });
        return found;
    }

    /** Releases this process's descriptors. Attached programs and their maps keep working. */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            object.close();
        }
    }

    /** The numbers of closed descriptors may already belong to the maps of a successor. */
    private void requireOpen() {
        if (closed) {
            throw new KernelException("the datapath is closed");
        }
    }

    /** Returns a program's file descriptor, for tests. */
    int program(boolean isFromPod) {
        return isFromPod ? fromPod : toPod;
    }

    /** Invalidates the fast path, so the next packets get the full checks. */
    private void invalidateFastPath() {
        ByteBuffer key = Layout.number(0);
        int before = changes.present()
                .getOrDefault(key, key)
                .duplicate()
                .order(ByteOrder.nativeOrder())
                .getInt();
        changes.put(Map.of(key, Layout.number(before + 1)));
    }

    private static void addRules(Map<ByteBuffer, ByteBuffer> rules, Ruleset ruleset) {
        for (int i = 0; i < Math.min(ruleset.rules().size(), Ruleset.MAX_RULES); i++) {
            rules.put(
                    Layout.struct(16).putLong(ruleset.id()).putInt(i).putInt(0).flip(),
                    rule(ruleset.rules().get(i)));
        }
    }

    private static ByteBuffer rule(Rule rule) {
        ByteBuffer value = Layout.struct(24);
        int kind = switch (rule.peers()) {
            case Peers.Everyone() -> {
                value.putLong(0).putLong(0);
                yield EVERYONE;
            }
            case Peers.Pods(long set) -> {
                value.putLong(set).putLong(0);
                yield PODS;
            }
            case Peers.Outside(Ipv4Range block) -> {
                value.putLong(0).put(Layout.range(block));
                yield OUTSIDE;
            }
        };
        return value.putShort((short) rule.from())
                .putShort((short) rule.to())
                .put((byte) rule.protocol())
                .put((byte) kind)
                .putShort((short) 0)
                .flip();
    }

    private static ByteBuffer near(PodLink link) {
        return Layout.struct(12)
                .putInt(link.index())
                .put(mac(link))
                .putShort((short) 0)
                .flip();
    }

    private static byte[] mac(PodLink link) {
        return HexFormat.ofDelimiter(":").parseHex(link.mac());
    }

    private static Map<ByteBuffer, ByteBuffer> identities(PodGroup group) {
        ByteBuffer identity =
                Layout.struct(16).putLong(group.id()).putLong(group.project()).flip();
        return group.addresses().stream()
                .collect(Collectors.toUnmodifiableMap(Layout::address, _ -> identity, (same, _) -> same));
    }

    private ByteBuffer pod(Walled pod, int counter) {
        ByteBuffer address = Layout.address(pod.link().address());
        ByteBuffer group = groups.get(address).orElse(null);
        return Layout.struct(40)
                .put(address.duplicate())
                .put(mac(pod.link()))
                .put((byte) (pod.reachesApi() ? 1 : 0))
                .put((byte) 0)
                .putInt(counter)
                .putLong(pod.walls().ingress().id())
                .putLong(pod.walls().egress().id())
                .putLong(
                        group == null
                                ? 0
                                : group.duplicate()
                                        .order(ByteOrder.nativeOrder())
                                        .getLong(Long.BYTES))
                .flip();
    }

    private static ByteBuffer place(Place place, Perimeter perimeter) {
        return Layout.struct(PLACE_BYTES)
                .put(Layout.range(place.zone()))
                .put(Layout.range(place.nodes()))
                .put(Layout.network(place.gateway().first()))
                .put(Layout.range(place.services()))
                .put(Layout.network(perimeter.address().first()))
                .put(Layout.range(perimeter.trusted()))
                .put(Layout.network(perimeter.apiService().first()))
                .putInt(perimeter.allowsSmtp() ? 1 : 0)
                .putInt((int) (TimeUnit.SECONDS.toNanos(1) / perimeter.connectionsPerSecond()))
                .flip();
    }

    private static void forgetEarlier(Path pins) {
        for (String earlier : EARLIER_LAYOUTS) {
            try {
                FileTree.remove(pins.resolve(earlier));
            } catch (IOException e) {
                throw new KernelException("the maps of an earlier version cannot be removed", e);
            }
        }
    }
}
