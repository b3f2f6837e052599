// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.wall;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.daemon.Daemon;
import net.statemesh.datapath.kernel.Datapath;
import net.statemesh.datapath.kernel.Datapath.Walled;
import net.statemesh.datapath.kernel.KernelException;
import net.statemesh.datapath.kernel.LinkNames;
import net.statemesh.datapath.kernel.Perimeter;
import net.statemesh.datapath.kernel.Place;
import net.statemesh.datapath.kernel.PodLink;
import net.statemesh.datapath.kernel.Refused;
import net.statemesh.datapath.kernel.Traffic;
import net.statemesh.datapath.policy.PolicyCompiler;
import net.statemesh.datapath.service.ServicePort;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Parts;
import net.statemesh.node.NodeErrors;
import net.statemesh.node.container.ServiceLinks;
import net.statemesh.node.cri.SandboxLink;
import net.statemesh.node.event.EventSink;
import net.statemesh.node.kube.LostNodes;
import net.statemesh.node.kube.NodeApi;
import net.statemesh.node.kube.PerService;
import net.statemesh.node.network.Bandwidth;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the eBPF maps of a node in sync with the zone's network policies and Services. The programs are attached during
 * CNI ADD, and stay attached when this process exits. If they cannot be loaded, {@link #failure()} says why.
 *
 * <p>The class is thread-safe. Listeners only wake a background thread, which applies the changes. {@link #protect}
 * compiles on the caller's thread.
 */
public class PodDatapath
        implements NodeApi.ServicesListener, NodeApi.PoliciesListener, NodeApi.NodesListener, AutoCloseable {
    /** The shortest pause between updates, which batches changes that arrive together. */
    private static final Duration GATHERING = Duration.ofMillis(2);

    private static final Duration REFUSALS = Duration.ofSeconds(5);
    private static final Logger LOG = LoggerFactory.getLogger(PodDatapath.class);

    private final Supplier<Map<String, SandboxLink>> running;
    private final Supplier<Collection<Pod>> pods;
    private final EventSink events;
    private final @Nullable Datapath datapath;
    private final Supplier<Optional<Set<String>>> unprotected;
    private @Nullable String failure;

    private final Semaphore news = new Semaphore(0);
    private final Parts parts = new Parts();
    private final Map<String, PodLink> links = new HashMap<>();
    private boolean hasTakenOver;
    private final PolicySources sources = new PolicySources();
    private @Nullable PolicyCompiler compiler;
    private List<Object> builtOf = List.of();
    private volatile @Nullable Supplier<List<EndpointSlice>> slices;
    private volatile @Nullable Supplier<List<Service>> services;
    private volatile Set<String> lostNodes = Set.of();
    /** Confined to the thread that runs {@link #learn}. */
    private final PerService<List<ServicePort>> servicePorts;

    private volatile @Nullable Policies policies;

    private record Policies(Supplier<List<NetworkPolicy>> all, Supplier<List<Namespace>> namespaces) {}

    /**
     * Takes over the programs and maps of the previous process.
     *
     * @param folder where the kernel's maps are pinned
     * @param running the interfaces that the previous process has connected, by pod UID
     * @param pods the pods of this node
     * @param unprotected as {@link IsolationGuard#unprotectedProjects()}; call {@link #refresh()} when it changes
     */
    @SuppressWarnings("this-escape") // the loops call only private methods
    public PodDatapath(
            Place place,
            Perimeter perimeter,
            Path folder,
            Supplier<Map<String, SandboxLink>> running,
            Supplier<Collection<Pod>> pods,
            EventSink events,
            Supplier<Optional<Set<String>>> unprotected) {
        this.unprotected = unprotected;
        this.running = running;
        this.pods = pods;
        this.events = events;
        Ipv4Range localPods = place.gateway().widened(ZoneAddresses.POD_PREFIX);
        this.servicePorts = new PerService<>((service, own) -> ZoneServices.of(service, own, lostNodes, localPods));
        this.datapath = open(place, perimeter, folder);
        if (datapath != null) {
            parts.keep(Daemon.start("walls", Set.of(StateMeshException.class, KernelException.class), this::learn));
            parts.keep(Daemon.start("refusals", Set.of(KernelException.class), this::tellRefused));
        }
    }

    /** Returns whether the eBPF programs are loaded. */
    public boolean stand() {
        return datapath != null;
    }

    /** Why this node does not enforce network policies; empty when it does. */
    public Optional<String> failure() {
        return Optional.ofNullable(failure);
    }

    /** Compiles the policies again soon. */
    public void refresh() {
        news.release();
    }

    /**
     * Whether the policies have been compiled at least once. Until then, loaded programs drop all packets of a new pod.
     */
    public synchronized boolean isSynced() {
        return compiler != null;
    }

    /** As {@link Datapath#block}; the programs must be loaded. */
    public void block(Collection<Ipv4Range> ranges) {
        Objects.requireNonNull(datapath).block(ranges);
    }

    /**
     * Applies policies and bandwidth limits to the new interface of a pod, or throws {@link NodeErrors#NETWORK}.
     * Without loaded programs, it applies only the limits.
     */
    public void protect(String podUid, SandboxLink link) {
        Pod pod = pods.get().stream()
                .filter(each -> podUid.equals(each.getMetadata().getUid()))
                .findFirst()
                .orElseThrow(() -> notEnforced("no pod with the UID '" + podUid + "' is known on this node", null));
        attach(pod, link);
        Bandwidth.limit(pod, () -> link);
    }

    /** Attaches the programs and compiles the pod's policies. Repeating it changes nothing. */
    protected final void attach(Pod pod, SandboxLink link) {
        if (datapath == null) {
            return;
        }
        try {
            if (!raise(datapath, pod.getMetadata().getUid(), link, Bandwidth.holdsIncoming(pod))) {
                throw notEnforced("its interface " + link.name() + " is not in the agent's network namespace", null);
            }
            build(datapath);
        } catch (KernelException e) {
            throw notEnforced(String.valueOf(e.getMessage()), e);
        }
    }

    protected static StateMeshException notEnforced(String why, @Nullable Exception cause) {
        return new StateMeshException(
                NodeErrors.NETWORK,
                "network policies cannot be applied to the pod: " + why,
                List.of(),
                List.of(),
                cause);
    }

    @Override
    public void services(Supplier<List<Service>> all, Supplier<List<EndpointSlice>> slices) {
        this.slices = slices;
        this.services = all;
        news.release();
    }

    @Override
    public void nodes(List<Node> all) {
        Set<String> lost = LostNodes.of(all);
        if (!lost.equals(lostNodes)) {
            lostNodes = lost;
            news.release();
        }
    }

    /** Returns the traffic counters of this node's pods, by pod UID. */
    public synchronized Map<String, Traffic> traffic() {
        if (datapath == null) {
            return Map.of();
        }
        Map<Integer, Traffic> byLink = datapath.traffic();
        Map<String, Traffic> found = new HashMap<>();
        links.forEach((uid, link) -> {
            Traffic traffic = byLink.get(link.index());
            if (traffic != null) {
                found.put(uid, traffic);
            }
        });
        return Collections.unmodifiableMap(found);
    }

    @Override
    public void policies(Supplier<List<NetworkPolicy>> all, Supplier<List<Namespace>> namespaces) {
        this.policies = new Policies(all, namespaces);
        news.release();
    }

    @Override
    public void close() {
        parts.close();
    }

    private @Nullable Datapath open(Place place, Perimeter perimeter, Path folder) {
        try {
            PinFolder.mount(folder);
            return parts.keep(new Datapath(folder, place, perimeter));
        } catch (IOException | UncheckedIOException | KernelException | StateMeshException e) {
            failure = "the eBPF datapath could not be loaded: " + e.getMessage();
            LOG.warn("network policies are not enforced on this node: {}", failure);
            return null;
        }
    }

    private Duration learn() throws InterruptedException {
        news.acquire();
        news.drainPermits();
        long began = System.nanoTime();
        try {
            Datapath kernel = Objects.requireNonNull(datapath);
            try {
                balance(kernel);
            } finally {
                build(kernel); // a full map of Services must not hold up policies
            }
        } catch (StateMeshException | KernelException e) {
            news.release(); // The next iteration retries.
            throw e;
        }
        // However often a large zone changes, this takes at most half of a CPU.
        return Collections.max(List.of(GATHERING, Duration.ofNanos(System.nanoTime() - began)));
    }

    private void balance(Datapath kernel) {
        Supplier<List<Service>> known = services;
        Supplier<List<EndpointSlice>> replicas = slices;
        if (known != null && replicas != null) {
            kernel.balance(servicePorts.update(known, replicas, lostNodes).flatMap(List::stream));
        }
    }

    /** An address belongs only to its newest pod, even if the previous owner is still listed. */
    private synchronized boolean raise(Datapath kernel, String podUid, SandboxLink link, boolean isHeld) {
        OptionalInt index = LinkNames.index(link.name());
        if (index.isEmpty()) {
            LOG.warn("pod uid={} interface={} is not in the agent's network namespace", podUid, link.name());
            return false;
        }
        PodLink attached = new PodLink(index.getAsInt(), link.address(), link.mac(), isHeld);
        if (!attached.equals(links.get(podUid))) {
            kernel.attach(attached.index());
            links.values().removeIf(other -> other.address().equals(link.address()));
            links.put(podUid, attached);
        }
        return true;
    }

    /**
     * Compiles and applies the policies. It changes nothing until all inputs are known, so the previous process's maps
     * stay in force until then.
     */
    private synchronized void build(Datapath kernel) {
        Supplier<List<EndpointSlice>> known = slices;
        Policies rules = policies;
        Set<String> excluded = unprotected.get().orElse(null);
        if (known == null || rules == null || excluded == null) {
            return;
        }
        Map<String, Pod> byUid = new HashMap<>();
        pods.get().forEach(pod -> byUid.put(pod.getMetadata().getUid(), pod));
        if (!hasTakenOver) {
            running.get().forEach((uid, link) -> {
                Pod pod = byUid.get(uid);
                if (!links.containsKey(uid)) {
                    raise(kernel, uid, link, pod != null && Bandwidth.holdsIncoming(pod));
                }
            });
            hasTakenOver = true;
        }
        links.keySet().retainAll(byUid.keySet());
        Map<String, Pod> own = new HashMap<>();
        links.forEach((uid, link) -> own.put(link.address(), Objects.requireNonNull(byUid.get(uid))));
        sources.update(known, rules.all(), rules.namespaces(), own);
        List<Object> material = List.of(sources.version(), excluded, Map.copyOf(links), apiClients(byUid));
        if (material.equals(builtOf)) {
            return; // The inputs of the policies are unchanged.
        }
        builtOf = List.of();
        PolicyCompiler latest = new PolicyCompiler(sources.index(), excluded);
        List<Walled> walled = new ArrayList<>();
        links.forEach((uid, link) -> {
            Pod pod = Objects.requireNonNull(byUid.get(uid));
            walled.add(new Walled(
                    link,
                    latest.of(pod.getMetadata().getNamespace(), ZonePods.labels(pod), ZonePods.ports(pod)),
                    ServiceLinks.knowsApi(pod)));
        });
        kernel.apply(walled, sources.takeChangedGroups(), latest.sets());
        compiler = latest;
        kernel.peer(sources.remoteGroups());
        builtOf = material;
    }

    private List<String> apiClients(Map<String, Pod> byUid) {
        return links.keySet().stream()
                .filter(uid -> ServiceLinks.knowsApi(Objects.requireNonNull(byUid.get(uid))))
                .toList();
    }

    private synchronized Duration tellRefused() {
        Refusals.of(Objects.requireNonNull(datapath).takeRefused(), sources.groups(), this::policiesBehind)
                .forEach((link, messages) -> pod(link)
                        .ifPresent(pod -> messages.forEach(message -> events.warning(pod, Refusals.REASON, message))));
        return REFUSALS;
    }

    private List<String> policiesBehind(Refused refused) {
        PolicyCompiler latest = compiler;
        return latest == null
                ? List.of()
                : pod(refused.link())
                        .map(pod -> latest.names(
                                pod.getMetadata().getNamespace(), ZonePods.labels(pod), refused.isOutgoing()))
                        .orElse(List.of());
    }

    private Optional<Pod> pod(int link) {
        return pods.get().stream()
                .filter(pod -> {
                    PodLink own = links.get(pod.getMetadata().getUid());
                    return own != null && own.index() == link;
                })
                .findFirst();
    }
}
