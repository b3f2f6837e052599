// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Metrics;
import net.statemesh.datapath.link.NodeLinks;
import net.statemesh.datapath.link.PodAddresses;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Parts;
import net.statemesh.node.container.Resolver;
import net.statemesh.node.container.ServiceLinks;
import net.statemesh.node.cri.ContainerRuntime;
import net.statemesh.node.cri.CriChannel;
import net.statemesh.node.cri.CriRuntime;
import net.statemesh.node.cri.RuntimeEvents;
import net.statemesh.node.dns.NodeDns;
import net.statemesh.node.event.EventQueue;
import net.statemesh.node.health.MemberLoop;
import net.statemesh.node.housekeeping.Housekeeping;
import net.statemesh.node.housekeeping.VolumeUpdates;
import net.statemesh.node.image.ContentCheck;
import net.statemesh.node.image.DiskHeadroom;
import net.statemesh.node.image.ImagePull;
import net.statemesh.node.image.ScratchRuntime;
import net.statemesh.node.kube.KubernetesApi;
import net.statemesh.node.kube.NodeApi;
import net.statemesh.node.network.CniConfig;
import net.statemesh.node.network.PodLinks;
import net.statemesh.node.network.RouteTable;
import net.statemesh.node.network.Uplink;
import net.statemesh.node.network.ZoneRanges;
import net.statemesh.node.pod.NodeServices;
import net.statemesh.node.pod.PodNetwork;
import net.statemesh.node.pod.PodWorkers;
import net.statemesh.node.preflight.Capabilities;
import net.statemesh.node.preflight.Preflight;
import net.statemesh.node.probe.HttpAsk;
import net.statemesh.node.probe.Prober;
import net.statemesh.node.registration.MachineIds;
import net.statemesh.node.registration.NodeDescription;
import net.statemesh.node.registration.NodeFacts;
import net.statemesh.node.registration.NodeLease;
import net.statemesh.node.registration.NodeProbe;
import net.statemesh.node.registration.NodeRegistration;
import net.statemesh.node.server.KubeletEndpoints;
import net.statemesh.node.server.KubeletServer;
import net.statemesh.node.state.Checkpoints;
import net.statemesh.node.state.PodPaths;
import net.statemesh.node.state.PrivateFiles;
import net.statemesh.node.usage.AgentFigures;
import net.statemesh.node.usage.CgroupLayout;
import net.statemesh.node.usage.NodeUsage;
import net.statemesh.node.usage.PodCgroups;
import net.statemesh.node.usage.TrafficFigures;
import net.statemesh.node.usage.UsageMeter;
import net.statemesh.node.volume.MountRecovery;
import net.statemesh.node.volume.Volumes;
import net.statemesh.node.wall.IsolationGuard;
import net.statemesh.node.wall.NodePorts;
import net.statemesh.node.wall.NodeWalls;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The kubelet of a virtual node. It runs the pods bound to the node, reports the node's status, and serves the kubelet
 * API. Closing it leaves all pods running.
 */
public final class Agent implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Agent.class);
    private static final Path CGROUPS = Path.of("/sys/fs/cgroup");
    private static final Duration RUNTIME_RETRY = Duration.ofMillis(250);

    private final Parts parts = new Parts();
    private int port;
    private NodeUsage usage = new NodeUsage(List::of, Map::of);
    private volatile @Nullable NodeWalls walls;

    private Agent() {}

    /**
     * Starts the agent, waiting without limit for containerd. Until the API server is available, the agent runs the
     * pods that its predecessor saved.
     *
     * @param scratch starts the empty containerd that verifies a pull of an image that is already cached
     */
    public static Agent start(AgentConfig config, ScratchRuntime.Factory scratch) {
        return start(config, KubernetesApi.open(config.nodeName(), config.kubeconfig()), Clock.systemUTC(), scratch);
    }

    static Agent start(AgentConfig config, NodeApi api, Clock clock, ScratchRuntime.Factory scratch) {
        Agent agent = new Agent();
        try {
            agent.open(config, api, clock, scratch);
            return agent;
        } catch (RuntimeException e) {
            agent.close();
            throw e;
        }
    }

    private void open(AgentConfig config, NodeApi api, Clock clock, ScratchRuntime.Factory scratch) {
        LOG.info("node={} agent starts, state={}", config.nodeName(), config.stateDirectory());
        parts.keep(api);
        PodPaths paths = new PodPaths(PrivateFiles.directory(config.stateDirectory()));
        PodLinks links = podLinks(config);

        CriChannel channel = parts.keep(CriChannel.open(config.containerdSocket()));
        ContainerRuntime runtime = new CriRuntime(channel);
        ContainerRuntime.RuntimeVersion version = awaitRuntime(runtime, channel, config);

        links.keepOnly(runtime.sandboxes());

        Capabilities found = Preflight.detect(config.stateDirectory(), config.cpuMillis(), config.memoryBytes());
        Map<String, Quantity> capacity = NodeDescription.capacity(config, found);
        EventQueue events = parts.keep(new EventQueue(api, config.nodeName(), clock));
        HttpAsk http = parts.keep(new HttpAsk());
        CgroupLayout layout = CgroupLayout.detect(CGROUPS);
        PodCgroups cgroups = new PodCgroups(layout, config.cgroupParent());
        NodeDns dns = parts.keep(new NodeDns(
                config.nodeName(), config.zone(), config.address(), config.podCidr(), config.stateDirectory()));
        IsolationGuard isolation = parts.keep(new IsolationGuard(api, config.nodeName()));
        Path state = config.stateDirectory();
        ImagePull images = new ImagePull(
                runtime,
                config.registry(),
                state,
                ContentCheck.inScratch(channel, scratch, () -> DiskHeadroom.of(state)));
        NodeServices services = new NodeServices(
                api,
                runtime,
                paths,
                cgroups,
                new Volumes(paths, api),
                images,
                new Prober(runtime, http),
                events,
                clock,
                config.address(),
                capacity,
                network(dns, isolation));
        PodWorkers pods = new PodWorkers(services, new Checkpoints(paths));
        NodeWalls walls = parts.keep(new NodeWalls(
                NodeWalls.place(config.podCidr(), config.address()),
                config.stateDirectory().resolve("bpf"),
                runtime,
                pods::all,
                events,
                isolation::unprotectedProjects));
        this.walls = walls;
        usage = new NodeUsage(pods::all, walls::traffic, () -> Optional.of(api));
        isolation.start(walls.stand(), () -> {
            walls.refresh();
            pods.evictRefusedByNetwork();
        });
        parts.keep(pods::abandon);
        pods.resume();
        images.adopt(pods.all());
        parts.keep(new RuntimeWatch(runtime, new RuntimeEvents(channel), pods::seen));
        parts.keep(new Housekeeping(pods, paths, services.volumes(), runtime, clock));
        parts.keep(new VolumeUpdates(pods, services));
        parts.keep(MountRecovery.start(pods::all, services.volumes(), runtime, events));

        UsageMeter meter = new UsageMeter(layout, cgroups, config.nodeName(), clock, walls::traffic);
        Metrics metrics = parts.keep(
                new Metrics(new AgentFigures(pods), parts.keep(new TrafficFigures(walls::traffic, pods::all))));
        KubeletServer server = parts.keep(KubeletServer.open(
                new KubeletServer.Binding(
                        config.address(), config.port(), config.certificate(), config.key(), config.clientCa()),
                new KubeletEndpoints(pods, paths, runtime, () -> meter.summary(pods.all(), pods::view), metrics)));
        port = server.port();

        NodeFacts facts = facts(config, found, capacity, version);
        parts.keep(new NodeRegistration(api, facts, new NodeProbe(runtime, config.stateDirectory()), clock));
        parts.keep(new NodeLease(api, config.nodeName(), clock));
        MemberLoop health = parts.keep(new MemberLoop(
                config.nodeName(),
                new InetSocketAddress(config.address(), port),
                config.stateDirectory(),
                clock.millis(),
                services.fence()::lease));
        parts.keep(services.fence().enforce(pods::all, runtime, events));
        api.followHealth(health::follow);
        api.followPods(pods);
        RouteTable routes = new RouteTable(config.nodeName(), config.podCidr(), config.address());
        NodePorts ports =
                parts.keep(new NodePorts(config.address(), ZoneRanges.ofPods(Ipv4Range.of(config.address()))));
        api.followNodes(all -> {
            isolation.nodes(all);
            ports.nodes(all);
            routes.nodes(all);
            dns.listeners().forEach(listener -> listener.nodes(all));
            walls.nodes(all);
        });
        NodeApi.ServicesListener names = dns.names(walls.stand());
        api.followServices((all, slices) -> {
            names.services(all, slices);
            walls.services(all, slices);
            ports.services(all, slices);
        });
        api.followPolicies(walls);
    }

    private PodLinks podLinks(AgentConfig config) {
        Path socket = config.containerdSocket()
                .resolveSibling(config.containerdSocket().getFileName() + ".cni");
        Ipv4Range range = Ipv4Range.of(config.podCidr());
        PodLinks links = parts.keep(new PodLinks(
                new NodeLinks(range, Uplink.mtuBytes(config.address())),
                new PodAddresses(config.stateDirectory().resolve("addresses/statemesh"), range),
                socket,
                (_, podUid, link) -> walls().protect(podUid, link)));
        CniConfig.write(config.cniConfDirectory(), socket);
        return links;
    }

    /** containerd may still be creating a sandbox for the previous agent while this one starts. */
    private NodeWalls walls() {
        NodeWalls opened = walls;
        if (opened == null) {
            throw new StateMeshException(NodeErrors.NETWORK, "the agent is still starting.");
        }
        return opened;
    }

    /** The result may connect pods only after the datapath has been opened. */
    private PodNetwork network(NodeDns dns, IsolationGuard isolation) {
        return new PodNetwork() {
            @Override
            public Optional<String> refusal(Pod pod) {
                return isolation.refusal(pod);
            }

            @Override
            public void requireAllowed(Pod pod) {
                isolation.requireAllowed(pod);
            }

            @Override
            public boolean forbidsRawSockets() {
                return isolation.isRestricted();
            }

            @Override
            public Resolver resolver(Pod pod) {
                return dns.resolver(pod);
            }

            @Override
            public Map<String, String> serviceLinks(Pod pod) {
                return ServiceLinks.of(pod, dns.services());
            }

            @Override
            public void connected(Pod pod, String sandboxId) {
                walls().connected(pod, sandboxId);
            }
        };
    }

    private NodeFacts facts(
            AgentConfig config,
            Capabilities found,
            Map<String, Quantity> capacity,
            ContainerRuntime.RuntimeVersion version) {
        return new NodeFacts(
                config.nodeName(),
                config.address(),
                port,
                config.podCidr(),
                NodeDescription.labels(config, found),
                NodeDescription.annotations(found, walls().stand()),
                capacity,
                version.name() + "://" + version.version(),
                found.kernel(),
                found.osName(),
                MachineIds.machine(),
                MachineIds.boot(),
                walls().failure());
    }

    /** Returns the actual port of the kubelet API, even if the configuration says 0. */
    public int port() {
        return port;
    }

    public NodeUsage usage() {
        return usage;
    }

    private static ContainerRuntime.RuntimeVersion awaitRuntime(
            ContainerRuntime runtime, CriChannel channel, AgentConfig config) {
        boolean told = false;
        while (true) {
            try {
                return runtime.version();
            } catch (StateMeshException e) {
                if (!told) {
                    LOG.info(
                            "node={} waiting for containerd at {}: {}",
                            config.nodeName(),
                            config.containerdSocket(),
                            e.sentence());
                    told = true;
                }
                channel.connectNow();
                pause();
            }
        }
    }

    private static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(RUNTIME_RETRY.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StateMeshException(
                    NodeErrors.RUNTIME, "interrupted while waiting for containerd.", List.of(), List.of(), e);
        }
    }

    /** Stops the agent within seconds. Pods keep running. */
    @Override
    public void close() {
        parts.close();
    }
}
