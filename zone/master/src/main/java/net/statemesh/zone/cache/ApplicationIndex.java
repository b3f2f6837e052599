// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.cache;

import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import net.statemesh.api.Condition;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.ConsistentIndex;
import net.statemesh.api.Reason;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.Entrypoint;

/** Finds applications without reading all of them, so that a reconciliation costs the same in a zone of any size. */
public final class ApplicationIndex {
    private static final String BY_HOST = "host";
    private static final String BY_ID = "id";
    private static final String BY_OBSTACLE = "obstacle";
    private static final String BY_PORT_USE = "port-use";
    private static final String HOLDS_PORTS = "holds";

    private final SharedIndexInformer<Application> applications;

    ApplicationIndex(SharedIndexInformer<Application> applications) {
        this.applications = applications;
        applications.addIndexers(Map.of(
                BY_HOST,
                ApplicationIndex::hosts,
                BY_ID,
                application -> Stream.ofNullable(application.state().id()).toList(),
                BY_OBSTACLE,
                ApplicationIndex::obstacles,
                BY_PORT_USE,
                application -> application.state().holdsPorts() ? List.of(HOLDS_PORTS) : List.of()));
    }

    /** The hosts that an application holds or requests. */
    public static List<String> hosts(Application application) {
        Stream<String> requested = Stream.ofNullable(application.getSpec())
                .flatMap(spec -> spec.entrypoints().stream())
                .map(Entrypoint::host)
                .filter(Objects::nonNull);
        return Stream.concat(application.state().hosts().stream(), requested)
                .distinct()
                .toList();
    }

    public List<Application> ofProject(String project) {
        return read(Cache.NAMESPACE_INDEX, project);
    }

    public boolean hasId(String id) {
        return !read(BY_ID, id).isEmpty();
    }

    /**
     * Includes every application that holds or requests the host, or whose generated name {@code NAME-ID.SUFFIX} it is.
     * It may list one twice.
     */
    public List<Application> claiming(String host) {
        return Stream.concat(read(BY_HOST, host).stream(), read(BY_ID, idIn(host)).stream())
                .toList();
    }

    /** The id that this host has if it is a generated one. */
    static String idIn(String host) {
        String label = host.split("\\.", 2)[0];
        return label.substring(label.lastIndexOf('-') + 1);
    }

    public List<Application> holdingUdpPorts() {
        return holdingPorts().stream()
                .filter(holder -> !holder.state().udpPorts().isEmpty())
                .toList();
    }

    public List<Application> holdingPorts() {
        return read(BY_PORT_USE, HOLDS_PORTS);
    }

    /** The applications that wait until another one gives up a host or a port. */
    public List<Application> waitingForAddress() {
        return read(BY_OBSTACLE, Reason.HOST_TAKEN);
    }

    /** The applications that wait for their project's quota or spend limit. */
    public List<Application> waitingForQuota(String project) {
        return read(BY_OBSTACLE, Reason.QUOTA_EXCEEDED + "/" + project);
    }

    private List<Application> read(String index, String key) {
        return ConsistentIndex.read(applications.getIndexer(), index, key);
    }

    private static List<String> obstacles(Application application) {
        boolean isHeld = application.getSpec() != null && application.admittedReplicas() < application.wantedReplicas();
        Stream<String> reasons = Stream.of(ConditionTypes.ACCEPTED, ConditionTypes.SERVING)
                .flatMap(type -> application.state().condition(type).stream())
                .filter(condition -> !condition.holds())
                .map(Condition::reason);
        return Stream.concat(reasons, isHeld ? Stream.of(Reason.QUOTA_EXCEEDED) : Stream.empty())
                .distinct()
                .map(reason -> Reason.QUOTA_EXCEEDED.equals(reason)
                        ? reason + "/" + application.getMetadata().getNamespace()
                        : reason)
                .toList();
    }
}
