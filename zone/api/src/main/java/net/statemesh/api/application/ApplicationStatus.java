// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.model.annotation.LabelSelector;
import io.fabric8.kubernetes.model.annotation.StatusReplicas;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.Condition;
import org.jspecify.annotations.Nullable;

/**
 * The observed state of an application, written by the master.
 *
 * @param id five characters that are unique in the zone and never change; part of the generated host
 * @param hosts the granted hosts; routers ignore entrypoints with other hosts
 * @param selector the replicas' label selector, for the scale subresource
 * @param release the release that is served or rolling out; absent until a spec is accepted
 * @param replicaStatuses at most {@value #MAX_REPLICA_STATUSES}, unready ones first
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record ApplicationStatus(
        @Nullable Phase phase,
        @Nullable String id,
        Long observedGeneration,

        @JsonPropertyDescription("Hash of the desired revision.") @Nullable
        String revision,

        @Nullable CurrentRelease release,

        @StatusReplicas Integer replicas,
        Integer readyReplicas,

        @JsonPropertyDescription("Number of replicas at the desired revision.")
        Integer updatedReplicas,

        @LabelSelector @Nullable String selector,
        List<String> hosts,
        List<String> urls,
        List<ReplicaStatus> replicaStatuses,
        List<Condition> conditions,

        @JsonPropertyDescription("The autoscaler's latest decision.") @Nullable
        Autoscaled autoscaled,

        @JsonPropertyDescription("The public port of each UDP entrypoint, keyed by its container port.")
        Map<String, Integer> udpPorts,

        @JsonPropertyDescription("The percentage of requests that the canary revision receives.") @Nullable
        Integer canaryPercent,

        @JsonPropertyDescription("Number of replicas that the spend limit has admitted. Absent without a limit.")
        @Nullable
        Integer admittedReplicas,

        @JsonPropertyDescription("The public port of each RawTCP entrypoint, keyed by its container port.")
        Map<String, Integer> tcpPorts) {
    /** Keeps the object small when an application has many replicas. */
    public static final int MAX_REPLICA_STATUSES = 100;

    public static final ApplicationStatus NONE = new ApplicationStatus(
            null, null, 0L, null, null, 0, 0, 0, null, List.of(), List.of(), List.of(), List.of());

    public ApplicationStatus {
        observedGeneration = Absent.or(observedGeneration, 0L);
        replicas = Absent.or(replicas, 0);
        readyReplicas = Absent.or(readyReplicas, 0);
        updatedReplicas = Absent.or(updatedReplicas, 0);
        hosts = Absent.list(hosts);
        urls = Absent.list(urls);
        replicaStatuses = Absent.list(replicaStatuses);
        conditions = Absent.list(conditions);
        udpPorts = Absent.map(udpPorts);
        tcpPorts = Absent.map(tcpPorts);
    }

    /** A status without TCP ports. */
    public ApplicationStatus(
            @Nullable Phase phase,
            @Nullable String id,
            Long observedGeneration,
            @Nullable String revision,
            @Nullable CurrentRelease release,
            Integer replicas,
            Integer readyReplicas,
            Integer updatedReplicas,
            @Nullable String selector,
            List<String> hosts,
            List<String> urls,
            List<ReplicaStatus> replicaStatuses,
            List<Condition> conditions,
            @Nullable Autoscaled autoscaled,
            Map<String, Integer> udpPorts,
            @Nullable Integer canaryPercent,
            @Nullable Integer admittedReplicas) {
        this(
                phase,
                id,
                observedGeneration,
                revision,
                release,
                replicas,
                readyReplicas,
                updatedReplicas,
                selector,
                hosts,
                urls,
                replicaStatuses,
                conditions,
                autoscaled,
                udpPorts,
                canaryPercent,
                admittedReplicas,
                Map.of());
    }

    /** A status in a project without a spend limit. */
    public ApplicationStatus(
            @Nullable Phase phase,
            @Nullable String id,
            Long observedGeneration,
            @Nullable String revision,
            @Nullable CurrentRelease release,
            Integer replicas,
            Integer readyReplicas,
            Integer updatedReplicas,
            @Nullable String selector,
            List<String> hosts,
            List<String> urls,
            List<ReplicaStatus> replicaStatuses,
            List<Condition> conditions,
            @Nullable Autoscaled autoscaled,
            Map<String, Integer> udpPorts,
            @Nullable Integer canaryPercent) {
        this(
                phase,
                id,
                observedGeneration,
                revision,
                release,
                replicas,
                readyReplicas,
                updatedReplicas,
                selector,
                hosts,
                urls,
                replicaStatuses,
                conditions,
                autoscaled,
                udpPorts,
                canaryPercent,
                null);
    }

    /** A status without UDP ports or a canary. */
    public ApplicationStatus(
            @Nullable Phase phase,
            @Nullable String id,
            Long observedGeneration,
            @Nullable String revision,
            @Nullable CurrentRelease release,
            Integer replicas,
            Integer readyReplicas,
            Integer updatedReplicas,
            @Nullable String selector,
            List<String> hosts,
            List<String> urls,
            List<ReplicaStatus> replicaStatuses,
            List<Condition> conditions,
            @Nullable Autoscaled autoscaled) {
        this(
                phase,
                id,
                observedGeneration,
                revision,
                release,
                replicas,
                readyReplicas,
                updatedReplicas,
                selector,
                hosts,
                urls,
                replicaStatuses,
                conditions,
                autoscaled,
                Map.of(),
                null);
    }

    /** A status without an autoscaler decision. */
    public ApplicationStatus(
            @Nullable Phase phase,
            @Nullable String id,
            Long observedGeneration,
            @Nullable String revision,
            @Nullable CurrentRelease release,
            Integer replicas,
            Integer readyReplicas,
            Integer updatedReplicas,
            @Nullable String selector,
            List<String> hosts,
            List<String> urls,
            List<ReplicaStatus> replicaStatuses,
            List<Condition> conditions) {
        this(
                phase,
                id,
                observedGeneration,
                revision,
                release,
                replicas,
                readyReplicas,
                updatedReplicas,
                selector,
                hosts,
                urls,
                replicaStatuses,
                conditions,
                null);
    }

    /** Returns the status of a new application. */
    public static ApplicationStatus pending(String id) {
        return new ApplicationStatus(
                Phase.PENDING, id, 0L, null, null, 0, 0, 0, null, List.of(), List.of(), List.of(), List.of());
    }

    public ApplicationStatus withAutoscaled(@Nullable Autoscaled decision) {
        return with(decision, udpPorts, tcpPorts, admittedReplicas);
    }

    public ApplicationStatus withUdpPorts(Map<String, Integer> allotted) {
        return with(autoscaled, allotted, tcpPorts, admittedReplicas);
    }

    public ApplicationStatus withTcpPorts(Map<String, Integer> allotted) {
        return with(autoscaled, udpPorts, allotted, admittedReplicas);
    }

    public boolean holdsPorts() {
        return !udpPorts.isEmpty() || !tcpPorts.isEmpty();
    }

    public ApplicationStatus withAdmittedReplicas(@Nullable Integer admitted) {
        return with(autoscaled, udpPorts, tcpPorts, admitted);
    }

    private ApplicationStatus with(
            @Nullable Autoscaled decision,
            Map<String, Integer> udp,
            Map<String, Integer> tcp,
            @Nullable Integer admitted) {
        return new ApplicationStatus(
                phase,
                id,
                observedGeneration,
                revision,
                release,
                replicas,
                readyReplicas,
                updatedReplicas,
                selector,
                hosts,
                urls,
                replicaStatuses,
                conditions,
                decision,
                udp,
                canaryPercent,
                admitted,
                tcp);
    }

    public Optional<Condition> condition(String type) {
        return conditions.stream().filter(c -> c.type().equals(type)).findFirst();
    }
}
