// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.scale;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Labels;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.metering.node.SentBytes;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.install.ZoneManifests;

/** Nodes that exist only in the API. Like a kubelet, each renews its Lease and reports its pods as running. They send no UDP heartbeats. */
final class SimulatedNodes implements AutoCloseable {
    /** The zone's only real node, whose labels and conditions the others get. */
    static final String REAL_NODE = "node-1";

    /** The pod ranges from {@link #FIRST_SLOT} on, which are far from those of the real nodes. */
    static final Ipv4Range POD_ADDRESSES = Ipv4Range.of("10.40.0.0/13");

    /** The machine addresses from {@link #FIRST_SLOT} on. */
    static final Ipv4Range NODE_ADDRESSES = Ipv4Range.of("10.32.8.0/21");

    private static final int FIRST_SLOT = 2016;
    private static final int MAX_NODES = 1000;

    /** Twice a kubelet's interval. At its rate, the renewals of 1,000 nodes and a restart together overload two CPUs. */
    private static final Duration RENEWAL = Duration.ofSeconds(20);

    private static final int THREADS = 32;
    private static final Map<String, Quantity> CAPACITY = Map.of(
            "cpu", new Quantity("16"),
            "memory", new Quantity("64Gi"),
            "ephemeral-storage", new Quantity("1Ti"),
            "pods", new Quantity("110"));

    private final KubernetesClient client;
    private final Node template;
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(THREADS);
    private final SimulatedServers servers;
    private final Map<String, State> states = new ConcurrentHashMap<>();
    private final SharedIndexInformer<Pod> pods;
    private volatile boolean renews = true;

    /** @param running the node's pods by UID */
    private record State(AtomicInteger lastAddress, Map<String, SentBytes> running) {
        String nextAddress() {
            return new Ipv4Range(lastAddress.incrementAndGet(), Integer.SIZE).toString();
        }
    }

    record Placement(String node, String address) {}

    SimulatedNodes(KubernetesClient client, SimulatedServers servers) {
        this.client = client;
        this.servers = servers;
        template = client.nodes().withName(REAL_NODE).require();
        pods = client.pods()
                .inAnyNamespace()
                .withField("status.phase", "Pending")
                .inform();
        pods.addEventHandler(ChangeHandler.of(this::pending, _ -> {}));
    }

    void growTo(int count) {
        if (count > MAX_NODES) {
            throw new IllegalArgumentException("there are addresses for at most " + MAX_NODES + " nodes, not " + count);
        }
        Parallel.forEach(states.size(), count, this::add);
    }

    /** Runs a pod that is not created through the API. Consecutive numbers go to different nodes. */
    Placement run(int number, String podUid) {
        String node = name(number % states.size());
        State state = Objects.requireNonNull(states.get(node));
        state.running().put(podUid, SentBytes.NONE);
        return new Placement(node, state.nextAddress());
    }

    /** Renewals cost much CPU time, and nothing reads them while the controllers are suspended. */
    void renewLeases(boolean enabled) {
        renews = enabled;
    }

    private static String name(int number) {
        return "simulated-" + number;
    }

    private void add(int number) {
        String name = name(number);
        Ipv4Range range = ZoneAddresses.DEFAULT.podRange(FIRST_SLOT + number);
        String address = ZoneAddresses.DEFAULT.nodeAddress(FIRST_SLOT + number).toString();
        SigningKey key = SigningKey.ofText("%064x".formatted(number + 1));
        State state = new State(new AtomicInteger(range.first() + 1), new ConcurrentHashMap<>());
        states.put(name, state);
        servers.addMeter(address, key, state.running());
        client.resource(node(name, key, address, range)).create();
        Lease lease = new LeaseBuilder()
                .withNewMetadata()
                .withNamespace(ZoneManifests.NODE_LEASE_NAMESPACE)
                .withName(name)
                // The scheduler places no pods on an enrolled node until it has published its settings.
                .addToAnnotations(OperatorSettings.ANNOTATION, OperatorSettings.NONE.published())
                .endMetadata()
                .withNewSpec()
                .withHolderIdentity(name)
                .withLeaseDurationSeconds(40)
                // The controller manager never notices the renewals of a Lease that it has first seen without this.
                .withRenewTime(ZonedDateTime.now(ZoneOffset.UTC))
                .endSpec()
                .build();
        // A fixed rate would build up a backlog under load, in which new pods wait for minutes.
        var _ = threads.scheduleWithFixedDelay(
                new Renewal(client.resource(lease).create()),
                RENEWAL.toMillis() * number / MAX_NODES,
                RENEWAL.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    private Node node(String name, SigningKey key, String address, Ipv4Range range) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .withLabels(template.getMetadata().getLabels())
                .addToLabels("kubernetes.io/hostname", name)
                .addToLabels(Labels.NODE_KEY, key.address().toString())
                .withAnnotations(template.getMetadata().getAnnotations())
                .endMetadata()
                .withNewSpec()
                .withPodCIDR(range.toString())
                .endSpec()
                .withNewStatusLike(template.getStatus())
                .removeMatchingFromConditions(condition -> ConditionTypes.ALIVE.equals(condition.getType()))
                .withAddresses(new NodeAddress(address, "InternalIP"))
                .withCapacity(CAPACITY)
                .withAllocatable(CAPACITY)
                .endStatus()
                .build();
    }

    private void pending(Pod pod) {
        String node = pod.getSpec().getNodeName();
        State state = node == null ? null : states.get(node);
        if (state != null && state.running().put(pod.getMetadata().getUid(), SentBytes.NONE) == null) {
            PodStatus status = running(pod, state.nextAddress());
            Pod running = pod.edit()
                    .editMetadata()
                    .withResourceVersion(null)
                    .endMetadata()
                    .withStatus(status)
                    .build();
            threads.execute(() -> put(
                    "/api/v1/namespaces/%s/pods/%s/status"
                            .formatted(
                                    pod.getMetadata().getNamespace(),
                                    pod.getMetadata().getName()),
                    running));
        }
    }

    private static PodStatus running(Pod pod, String address) {
        String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        PodStatusBuilder status = new PodStatusBuilder(pod.getStatus())
                .withPhase("Running")
                .withPodIP(address)
                .addNewPodIP(address)
                .withStartTime(now);
        for (String type : List.of("Initialized", "ContainersReady", "Ready")) {
            status.addNewCondition()
                    .withType(type)
                    .withStatus("True")
                    .withLastTransitionTime(now)
                    .endCondition();
        }
        pod.getSpec()
                .getContainers()
                .forEach(container -> status.addNewContainerStatus()
                        .withName(container.getName())
                        .withImage(container.getImage())
                        .withImageID(container.getImage())
                        .withReady(true)
                        .withStarted(true)
                        .withRestartCount(0)
                        .withNewState()
                        .withNewRunning(now)
                        .endState()
                        .endContainerStatus());
        return status.build();
    }

    private void put(String path, Object object) {
        try {
            client.raw(path, "PUT", object);
        } catch (KubernetesClientException e) {
            System.err.println("bench: " + e.getMessage());
        }
    }

    @Override
    public void close() {
        pods.close();
        threads.shutdownNow();
    }

    private final class Renewal implements Runnable {
        private Lease lease;

        Renewal(Lease lease) {
            this.lease = lease;
        }

        @Override
        public void run() {
            if (!renews) {
                return;
            }
            lease.getSpec().setRenewTime(ZonedDateTime.now(ZoneOffset.UTC));
            try {
                lease = client.resource(lease).update();
            } catch (KubernetesClientException e) {
                // The write may have happened, so the next one must read the current version.
                lease.getMetadata().setResourceVersion(null);
                System.err.println("bench: " + e.getMessage());
            }
        }
    }
}
