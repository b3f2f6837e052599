// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.model.annotation.SpecReplicas;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The desired state of an application. Absent lists are empty, and other absent values take their defaults. The
 * annotations document each field, and the CRD is generated from them. The constructor validates nothing: the API
 * server enforces the annotations, and {@code ApplicationValidation} checks the rest.
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record ApplicationSpec(
        @Required @Size(min = 1, max = MAX_CONTAINERS) @JsonPropertyDescription("The containers of each replica.")
        List<ContainerSpec> containers,

        @Size(max = MAX_CONTAINERS)
        @JsonPropertyDescription("Containers that run to completion, in order, before the others start.")
        List<ContainerSpec> initContainers,

        @Size(max = MAX_PULL_SECRETS)
        @JsonPropertyDescription("Names of Secrets (kubernetes.io/dockerconfigjson) with registry credentials.")
        List<String> imagePullSecrets,

        @Min(0)
        @Max(MAX_REPLICAS)
        @Default("1")
        @SpecReplicas
        @JsonPropertyDescription("Number of replicas, from 0 to 1000.")
        Integer replicas,

        @Default("Rolling")
        @JsonPropertyDescription(
                "Rolling replaces replicas one at a time and keeps enough of them ready. Simultaneous replaces all at once.")
        UpdateStrategy updateStrategy,

        @Size(max = MAX_ENTRYPOINTS)
        @JsonPropertyDescription("Public routes to the application. Without any, it is reachable only inside the zone.")
        List<Entrypoint> entrypoints,

        @JsonPropertyDescription("Annotations for every replica's pod.")
        Map<String, String> annotations,

        @Min(0)
        @Max(MAX_GRACE_SECONDS)
        @Default("30")
        @JsonPropertyDescription("Seconds between the stop signal and SIGKILL.")
        Integer terminationGracePeriodSeconds,

        @JsonPropertyDescription("Requirements that a node must meet to run a replica.") @Nullable
        Requirements requirements,

        @JsonPropertyDescription("Spread, affinity and anti-affinity rules for the replicas.") @Nullable
        Placement placement,

        @Default("Normal")
        @JsonPropertyDescription("Scheduling priority. High may preempt replicas with a lower priority.")
        Priority priority,

        @JsonPropertyDescription("If true, all replicas are stopped and the application is kept.")
        Boolean stopped,

        @Size(max = 63) @JsonPropertyDescription("An arbitrary string. Changing it restarts every replica.") @Nullable
        String restartNonce,

        @Min(0)
        @Max(MAX_DRAIN_SECONDS)
        @Default("10")
        @JsonPropertyDescription(
                "Seconds that a replica has to finish its requests after it is removed from routing, before it receives the stop signal.")
        Integer drainSeconds,

        @Min(MIN_PROGRESS_DEADLINE_SECONDS)
        @Max(MAX_PROGRESS_DEADLINE_SECONDS)
        @Default("180")
        @JsonPropertyDescription("Seconds after which a rollout fails if no further replica has become ready.")
        Integer progressDeadlineSeconds,

        @Default("true")
        @JsonPropertyDescription(
                "If true, a release whose replicas do not become ready is rolled back to the last one that served.")
        Boolean automaticRollback,

        @JsonPropertyDescription("The applications that may connect. Defaults to all applications of the project.")
        @Nullable
        Access access,

        @JsonPropertyDescription(
                "The destinations that the application may connect to. By default, egress is not restricted.")
        @Nullable
        Egress egress,

        @Size(max = Mounts.MAX_OF_A_KIND)
        @JsonPropertyDescription("Persistent volumes. An application with a volume has at most one replica.")
        List<Mounts.Volume> volumes,

        @Size(max = Mounts.MAX_OF_A_KIND) @JsonPropertyDescription("Configuration files to mount.")
        List<Mounts.File> files,

        @Size(max = Mounts.MAX_OF_A_KIND) @JsonPropertyDescription("Secret keys to mount as files.")
        List<Mounts.Secret> secrets,

        @Size(max = Mounts.MAX_OF_A_KIND)
        @JsonPropertyDescription("Temporary directories that are deleted with the replica.")
        List<Mounts.Scratch> scratch,

        @JsonPropertyDescription(
                "Scales the application with its load. The replicas field is then only the initial count.")
        @Nullable
        Autoscaling autoscaling,

        @JsonPropertyDescription("A command that runs once for each release. The new replicas start after it succeeds.")
        @Nullable
        Task releaseCommand,

        @Size(max = Schedule.MAX_OF_AN_APPLICATION) @JsonPropertyDescription("Commands that run on a cron schedule.")
        List<Schedule> schedules,

        @Min(1)
        @Max(99)
        @JsonPropertyDescription(
                "While this is set, a new release runs as a canary and receives this percentage of the requests.")
        @Nullable
        Integer canaryPercent,

        @Size(max = Mounts.MAX_SHARED)
        @JsonPropertyDescription("File systems that all replicas, and other applications, can write at once.")
        List<Mounts.Shared> shared) {
    public static final int MAX_REPLICAS = 1000;
    public static final int MAX_CONTAINERS = 32;
    public static final int MAX_ENTRYPOINTS = 64;
    public static final int MAX_PULL_SECRETS = 16;
    public static final int MAX_GRACE_SECONDS = 3600;
    public static final int DEFAULT_GRACE_SECONDS = 30;
    public static final int MAX_DRAIN_SECONDS = 3600;
    public static final int DEFAULT_DRAIN_SECONDS = 10;
    public static final int MIN_PROGRESS_DEADLINE_SECONDS = 5;
    public static final int MAX_PROGRESS_DEADLINE_SECONDS = 86_400;
    public static final int DEFAULT_PROGRESS_DEADLINE_SECONDS = 180;

    /** JSON omits defaults, so every component may be null here. */
    public ApplicationSpec {
        containers = Absent.list(containers);
        initContainers = Absent.list(initContainers);
        imagePullSecrets = Absent.list(imagePullSecrets);
        replicas = Absent.or(replicas, 1);
        updateStrategy = Absent.or(updateStrategy, UpdateStrategy.ROLLING);
        entrypoints = Absent.list(entrypoints);
        annotations = Absent.map(annotations);
        terminationGracePeriodSeconds = Absent.or(terminationGracePeriodSeconds, DEFAULT_GRACE_SECONDS);
        priority = Absent.or(priority, Priority.NORMAL);
        stopped = Absent.or(stopped, false);
        drainSeconds = Absent.or(drainSeconds, DEFAULT_DRAIN_SECONDS);
        progressDeadlineSeconds = Absent.or(progressDeadlineSeconds, DEFAULT_PROGRESS_DEADLINE_SECONDS);
        automaticRollback = Absent.or(automaticRollback, true);
        volumes = Absent.list(volumes);
        files = Absent.list(files);
        secrets = Absent.list(secrets);
        scratch = Absent.list(scratch);
        schedules = Absent.list(schedules);
        shared = Absent.list(shared);
    }

    /**
     * For programs written against earlier versions.
     *
     * @deprecated use {@link #of}
     */
    @Deprecated(forRemoval = false)
    @SuppressWarnings("InlineMeSuggester")
    public ApplicationSpec(
            List<ContainerSpec> containers,
            List<ContainerSpec> initContainers,
            List<String> imagePullSecrets,
            Integer replicas,
            UpdateStrategy updateStrategy,
            List<Entrypoint> entrypoints,
            Map<String, String> annotations,
            Integer terminationGracePeriodSeconds,
            @Nullable Requirements requirements,
            @Nullable Placement placement,
            Priority priority,
            Boolean stopped,
            @Nullable String restartNonce,
            Integer drainSeconds,
            Integer progressDeadlineSeconds,
            Boolean automaticRollback,
            @Nullable Access access,
            @Nullable Egress egress,
            List<Mounts.Volume> volumes,
            List<Mounts.File> files,
            List<Mounts.Secret> secrets,
            List<Mounts.Scratch> scratch,
            @Nullable Autoscaling autoscaling,
            @Nullable Task releaseCommand,
            List<Schedule> schedules,
            @Nullable Integer canaryPercent) {
        this(
                containers,
                initContainers,
                imagePullSecrets,
                replicas,
                updateStrategy,
                entrypoints,
                annotations,
                terminationGracePeriodSeconds,
                requirements,
                placement,
                priority,
                stopped,
                restartNonce,
                drainSeconds,
                progressDeadlineSeconds,
                automaticRollback,
                access,
                egress,
                volumes,
                files,
                secrets,
                scratch,
                autoscaling,
                releaseCommand,
                schedules,
                canaryPercent,
                List.of());
    }

    /**
     * For programs written against earlier versions.
     *
     * @deprecated use {@link #of}
     */
    @Deprecated(forRemoval = false)
    @SuppressWarnings("InlineMeSuggester")
    public ApplicationSpec(
            List<ContainerSpec> containers,
            List<ContainerSpec> initContainers,
            List<String> imagePullSecrets,
            Integer replicas,
            UpdateStrategy updateStrategy,
            List<Entrypoint> entrypoints,
            Map<String, String> annotations,
            Integer terminationGracePeriodSeconds,
            @Nullable Requirements requirements,
            @Nullable Placement placement,
            Priority priority,
            Boolean stopped,
            @Nullable String restartNonce,
            Integer drainSeconds,
            Integer progressDeadlineSeconds,
            Boolean automaticRollback,
            @Nullable Access access,
            @Nullable Egress egress,
            List<Mounts.Volume> volumes,
            List<Mounts.File> files,
            List<Mounts.Secret> secrets,
            List<Mounts.Scratch> scratch,
            @Nullable Autoscaling autoscaling,
            @Nullable Task releaseCommand,
            List<Schedule> schedules) {
        this(
                containers,
                initContainers,
                imagePullSecrets,
                replicas,
                updateStrategy,
                entrypoints,
                annotations,
                terminationGracePeriodSeconds,
                requirements,
                placement,
                priority,
                stopped,
                restartNonce,
                drainSeconds,
                progressDeadlineSeconds,
                automaticRollback,
                access,
                egress,
                volumes,
                files,
                secrets,
                scratch,
                autoscaling,
                releaseCommand,
                schedules,
                null);
    }

    /**
     * For programs written against earlier versions.
     *
     * @deprecated use {@link #of}
     */
    @Deprecated(forRemoval = false)
    @SuppressWarnings("InlineMeSuggester")
    public ApplicationSpec(
            List<ContainerSpec> containers,
            List<ContainerSpec> initContainers,
            List<String> imagePullSecrets,
            Integer replicas,
            UpdateStrategy updateStrategy,
            List<Entrypoint> entrypoints,
            Map<String, String> annotations,
            Integer terminationGracePeriodSeconds,
            @Nullable Requirements requirements,
            @Nullable Placement placement,
            Priority priority,
            Boolean stopped,
            @Nullable String restartNonce,
            Integer drainSeconds,
            Integer progressDeadlineSeconds,
            Boolean automaticRollback,
            @Nullable Access access,
            @Nullable Egress egress,
            List<Mounts.Volume> volumes,
            List<Mounts.File> files,
            List<Mounts.Secret> secrets,
            List<Mounts.Scratch> scratch) {
        this(
                containers,
                initContainers,
                imagePullSecrets,
                replicas,
                updateStrategy,
                entrypoints,
                annotations,
                terminationGracePeriodSeconds,
                requirements,
                placement,
                priority,
                stopped,
                restartNonce,
                drainSeconds,
                progressDeadlineSeconds,
                automaticRollback,
                access,
                egress,
                volumes,
                files,
                secrets,
                scratch,
                null,
                null,
                List.of());
    }

    /**
     * For programs written against earlier versions.
     *
     * @deprecated use {@link #of}
     */
    @Deprecated(forRemoval = false)
    @SuppressWarnings("InlineMeSuggester")
    public ApplicationSpec(
            List<ContainerSpec> containers,
            List<ContainerSpec> initContainers,
            List<String> imagePullSecrets,
            Integer replicas,
            UpdateStrategy updateStrategy,
            List<Entrypoint> entrypoints,
            Map<String, String> annotations,
            Integer terminationGracePeriodSeconds,
            @Nullable Requirements requirements,
            @Nullable Placement placement,
            Priority priority,
            Boolean stopped,
            @Nullable String restartNonce,
            Integer drainSeconds,
            Integer progressDeadlineSeconds,
            Boolean automaticRollback,
            @Nullable Access access,
            @Nullable Egress egress) {
        this(
                containers,
                initContainers,
                imagePullSecrets,
                replicas,
                updateStrategy,
                entrypoints,
                annotations,
                terminationGracePeriodSeconds,
                requirements,
                placement,
                priority,
                stopped,
                restartNonce,
                drainSeconds,
                progressDeadlineSeconds,
                automaticRollback,
                access,
                egress,
                List.of(),
                List.of(),
                List.of(),
                List.of());
    }

    /**
     * For programs written against earlier versions.
     *
     * @deprecated use {@link #of}
     */
    @Deprecated(forRemoval = false)
    @SuppressWarnings("InlineMeSuggester")
    public ApplicationSpec(
            List<ContainerSpec> containers,
            List<ContainerSpec> initContainers,
            List<String> imagePullSecrets,
            Integer replicas,
            UpdateStrategy updateStrategy,
            List<Entrypoint> entrypoints,
            Map<String, String> annotations,
            Integer terminationGracePeriodSeconds,
            @Nullable Requirements requirements,
            @Nullable Placement placement,
            Priority priority,
            Boolean stopped,
            @Nullable String restartNonce,
            Integer drainSeconds,
            Integer progressDeadlineSeconds,
            Boolean automaticRollback) {
        this(
                containers,
                initContainers,
                imagePullSecrets,
                replicas,
                updateStrategy,
                entrypoints,
                annotations,
                terminationGracePeriodSeconds,
                requirements,
                placement,
                priority,
                stopped,
                restartNonce,
                drainSeconds,
                progressDeadlineSeconds,
                automaticRollback,
                null,
                null);
    }

    public static ApplicationSpecBuilder of(ContainerSpec... containers) {
        return new ApplicationSpecBuilder(List.of(containers));
    }

    /**
     * Returns this spec with the fields that are not part of a release taken from {@code other}: replicas, stopped,
     * autoscaling and canaryPercent.
     */
    public ApplicationSpec operatedAs(ApplicationSpec other) {
        return toBuilder()
                .replicas(other.replicas)
                .stopped(other.stopped)
                .autoscaling(other.autoscaling)
                .canaryPercent(other.canaryPercent)
                .build();
    }

    /** The init containers, and then the others. */
    public Stream<ContainerSpec> allContainers() {
        return Stream.concat(initContainers.stream(), containers.stream());
    }

    public ApplicationSpec mapContainers(UnaryOperator<ContainerSpec> change) {
        return toBuilder()
                .initContainers(initContainers.stream().map(change).toList())
                .containers(containers.stream().map(change).toList())
                .build();
    }

    public ApplicationSpecBuilder toBuilder() {
        return new ApplicationSpecBuilder(this);
    }
}
