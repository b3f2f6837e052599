// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.kube;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Annotations;
import net.statemesh.api.Labels;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.SystemNames;
import net.statemesh.api.application.Absent;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.node.NodeLife;
import net.statemesh.api.project.Project;
import net.statemesh.api.region.FailoverProject;
import net.statemesh.api.region.RegionNames;
import net.statemesh.api.region.ZoneProject;
import net.statemesh.api.run.Run;
import net.statemesh.gateway.plan.LocalZone;
import net.statemesh.gateway.plan.Offer;
import net.statemesh.gateway.plan.RegionAddresses;
import net.statemesh.machine.DnsNames;
import net.statemesh.machine.Ipv4Range;
import org.jspecify.annotations.Nullable;

/**
 * Builds the {@link LocalZone} at one moment. It leaves out whatever a peer would refuse, so that no customer can spoil
 * the zone's offer.
 */
public final class Exports {
    private final ZoneWatch watch;
    private final Set<String> lostNodes;
    /** The status of a pod on a lost node can still show an address that is in use again, so the newest pod owns it. */
    private final Map<Ipv4Range, Pod> owners = new HashMap<>();

    public Exports(ZoneWatch watch, Ipv4Range range) {
        this.watch = watch;
        lostNodes = watch.nodes.getStore().list().stream()
                .filter(node -> Set.of(NodeLife.DEAD, NodeLife.LOST).contains(NodeLife.of(node)))
                .map(node -> node.getMetadata().getName())
                .collect(Collectors.toSet());
        BinaryOperator<Pod> newest = BinaryOperator.maxBy(
                Comparator.comparing(pod -> pod.getMetadata().getCreationTimestamp()));
        if (watch.peers.getStore().getByKey(Cache.namespaceKeyFunc(SystemNames.NAMESPACE, RegionNames.PEERS)) != null) {
            watch.pods
                    .getStore()
                    .list()
                    .forEach(pod -> address(pod)
                            .filter(address -> RegionAddresses.isPod(range, address))
                            .ifPresent(address -> owners.merge(address, pod, newest)));
        }
    }

    public LocalZone read(String zone, String domain, Offer.Edge edge) {
        Set<String> zones = new TreeSet<>();
        Set<String> domainPeers = new TreeSet<>();
        Map<String, Offer.Export> projects = new TreeMap<>();
        Map<String, Map<ZoneProject, String>> pinned = new HashMap<>();
        for (ConfigMap map : watch.peers.getStore().list()) {
            String namespace = map.getMetadata().getNamespace();
            if (namespace.equals(SystemNames.NAMESPACE)) {
                map.getData().keySet().stream().filter(DnsNames::isLabel).forEach(zones::add);
                zones.stream()
                        .filter(peer ->
                                RegionNames.SHARE_DOMAIN.equals(map.getData().get(peer)))
                        .forEach(domainPeers::add);
            } else {
                projects.put(namespace, export(namespace, map));
                pinned.put(namespace, PeerStatuses.pinned(map));
            }
        }
        List<Offer.Failover> failover = watch.applications.getStore().list().stream()
                .flatMap(application -> failover(zone, application).stream())
                .sorted(Comparator.comparing(Offer.Failover::project).thenComparing(Offer.Failover::application))
                .collect(Collectors.groupingBy(Offer.Failover::project, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(own -> own.stream().limit(RegionNames.MAX_FAILOVER_APPLICATIONS))
                .toList();
        return new LocalZone(zone, domain, zones, domainPeers, List.copyOf(projects.values()), pinned, failover, edge);
    }

    private Offer.Export export(String project, ConfigMap map) {
        Map<Ipv4Range, Pod> pods = pods(project);
        Map<String, List<EndpointSlice>> slices = ZoneWatch.in(project, watch.slices)
                .collect(Collectors.groupingBy(
                        slice -> slice.getMetadata().getLabels().getOrDefault(Imports.SERVICE_NAME, "")));
        return new Offer.Export(
                project,
                map.getMetadata().getUid(),
                map.getData().keySet().stream()
                        .sorted()
                        .flatMap(key -> ZoneProject.parse(key).stream())
                        .limit(RegionNames.MAX_PEERS)
                        .toList(),
                List.copyOf(pods.keySet()),
                ZoneWatch.in(project, watch.services)
                        .filter(service ->
                                !"ExternalName".equals(service.getSpec().getType()))
                        .limit(Offer.MAX_SERVICES)
                        .map(service -> service(
                                service,
                                slices.getOrDefault(service.getMetadata().getName(), List.of()),
                                pods))
                        .toList());
    }

    private Offer.Service service(Service service, List<EndpointSlice> slices, Map<Ipv4Range, Pod> pods) {
        List<ServicePort> ports = "None".equals(service.getSpec().getClusterIP())
                ? List.of()
                : service.getSpec().getPorts();
        return new Offer.Service(
                service.getMetadata().getName(),
                ports.stream()
                        .flatMap(port -> port(port.getName(), port.getProtocol(), port.getPort()))
                        .limit(Offer.MAX_PORTS)
                        .toList(),
                slices.stream()
                        .map(slice -> backend(slice, pods))
                        .filter(backend -> !backend.addresses().isEmpty())
                        .limit(Offer.MAX_BACKENDS)
                        .toList());
    }

    private Offer.Backend backend(EndpointSlice slice, Map<Ipv4Range, Pod> pods) {
        return new Offer.Backend(
                Absent.list(slice.getPorts()).stream()
                        .flatMap(port -> port(port.getName(), port.getProtocol(), port.getPort()))
                        .limit(Offer.MAX_PORTS)
                        .toList(),
                Absent.list(slice.getEndpoints()).stream()
                        .filter(endpoint -> endpoint.getConditions() == null
                                || !Boolean.FALSE.equals(
                                        endpoint.getConditions().getReady()))
                        .flatMap(endpoint -> endpoint.getAddresses().stream())
                        .flatMap(text -> Ipv4Range.parse(text).stream())
                        .distinct()
                        .filter(address -> takesRequests(pods.get(address)))
                        .toList());
    }

    private static Stream<Offer.Port> port(@Nullable String name, @Nullable String protocol, @Nullable Integer number) {
        try {
            return Stream.of(new Offer.Port(
                    Objects.requireNonNullElse(name, ""),
                    Objects.requireNonNullElse(protocol, "TCP"),
                    Objects.requireNonNullElse(number, 0)));
        } catch (IllegalArgumentException _) {
            return Stream.empty();
        }
    }

    private Optional<Offer.Failover> failover(String zone, Application application) {
        ObjectMeta metadata = application.getMetadata();
        Project project = watch.projects.getStore().getByKey(metadata.getNamespace());
        if (project == null || application.getSpec() == null || !DnsNames.isLabel(metadata.getName())) {
            return Optional.empty();
        }
        FailoverProject self = new FailoverProject(
                new ZoneProject(zone, metadata.getNamespace()),
                project.getMetadata().getUid());
        return FailoverProject.parse(metadata.getAnnotations().getOrDefault(RegionNames.FAILOVER, ""))
                .map(partner -> new Offer.Failover(
                        metadata.getNamespace(),
                        metadata.getName(),
                        partner.name(),
                        self.regionalLabel(metadata.getName(), partner),
                        targets(application)));
    }

    private List<Offer.Target> targets(Application application) {
        List<Integer> ports = application.getSpec().entrypoints().stream()
                .filter(entrypoint ->
                        entrypoint.host() == null && !entrypoint.speaks().hasOwnPort())
                .map(Entrypoint::port)
                .filter(Offer::isPort)
                .distinct()
                .toList();
        return pods(application.getMetadata().getNamespace()).entrySet().stream()
                .filter(pod ->
                        isReadyReplica(pod.getValue(), application.getMetadata().getName()))
                .flatMap(pod -> ports.stream().map(port -> new Offer.Target(pod.getKey(), port)))
                .limit(Offer.MAX_TARGETS)
                .toList();
    }

    private boolean isReadyReplica(Pod pod, String application) {
        Map<String, String> labels = pod.getMetadata().getLabels();
        return application.equals(labels.get(Labels.APPLICATION))
                && !labels.containsKey(Run.LABEL)
                && StatusConditions.isReady(pod)
                && takesRequests(pod);
    }

    private boolean takesRequests(@Nullable Pod pod) {
        return pod != null
                && pod.getMetadata().getDeletionTimestamp() == null
                && !pod.getMetadata().getAnnotations().containsKey(Annotations.DRAINING_SINCE)
                && !lostNodes.contains(pod.getSpec().getNodeName());
    }

    private Map<Ipv4Range, Pod> pods(String project) {
        Map<Ipv4Range, Pod> pods = new LinkedHashMap<>();
        ZoneWatch.in(project, watch.pods).flatMap(pod -> address(pod).stream()).forEachOrdered(address -> {
            Pod owner = owners.get(address);
            if (owner != null && project.equals(owner.getMetadata().getNamespace()) && pods.size() < Offer.MAX_PODS) {
                pods.put(address, owner);
            }
        });
        return pods;
    }

    private static Optional<Ipv4Range> address(Pod pod) {
        return Optional.ofNullable(pod.getStatus())
                .map(PodStatus::getPodIP)
                .filter(_ -> !StatusConditions.isFinished(pod))
                .flatMap(Ipv4Range::parse);
    }
}
