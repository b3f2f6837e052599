// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ContainerPortBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import net.statemesh.api.application.ComputeResources;
import net.statemesh.api.application.ComputeResources.Amounts;
import net.statemesh.api.application.ContainerOverrides;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.application.PortSpec;
import net.statemesh.api.application.ProbeSpec;
import org.jspecify.annotations.Nullable;

/** Converts an application's container spec to a pod's container. */
final class ContainerBlueprint {
    /**
     * Default capabilities that are dropped. Raw packets could spoof a neighbour's address, and the others are not
     * needed.
     */
    private static final List<String> UNNEEDED_CAPABILITIES = List.of("NET_RAW", "MKNOD", "AUDIT_WRITE");

    static final int DEFAULT_PROBE_PERIOD_SECONDS = 2;

    private final String host;
    private final Set<Integer> entrypointPorts;
    private final List<VolumeMount> mounts;

    /**
     * Creates the blueprint.
     *
     * @param host the application's generated host
     */
    ContainerBlueprint(String host, Set<Integer> entrypointPorts, List<VolumeMount> mounts) {
        this.mounts = mounts;
        this.host = host;
        this.entrypointPorts = entrypointPorts;
    }

    Container container(ContainerSpec spec) {
        return new ContainerBuilder()
                .withName(spec.name())
                .withImage(spec.image())
                .withCommand(spec.command())
                .withArgs(spec.args())
                .withWorkingDir(spec.workingDir())
                .withEnv(environment(spec))
                .withVolumeMounts(mounts)
                .withResources(resources(spec))
                .withPorts(spec.ports().stream().map(ContainerBlueprint::port).toList())
                .withReadinessProbe(readiness(spec))
                .withLivenessProbe(probe(spec.livenessProbe()))
                .withStartupProbe(probe(spec.startupProbe()))
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .withNewSecurityContext()
                .withRunAsUser(id(spec.user(), 0))
                .withRunAsGroup(id(spec.user(), 1))
                .withNewCapabilities()
                .withDrop(UNNEEDED_CAPABILITIES)
                .endCapabilities()
                .withAllowPrivilegeEscalation(false)
                .endSecurityContext()
                .build();
    }

    /** One part of {@code UID[:GID]}. A user with a name is passed by {@link ContainerOverrides} instead. */
    private static @Nullable Long id(@Nullable String user, int position) {
        String[] ids = user == null || ContainerOverrides.isNamed(user) ? new String[0] : user.split(":", -1);
        return position < ids.length ? Long.valueOf(ids[position]) : null;
    }

    private List<EnvVar> environment(ContainerSpec spec) {
        List<EnvVar> variables = new ArrayList<>();
        if (spec.env().stream().noneMatch(variable -> variable.name().equals(EnvVariable.INGRESS_DOMAIN))) {
            variables.add(new EnvVarBuilder()
                    .withName(EnvVariable.INGRESS_DOMAIN)
                    .withValue(host)
                    .build());
        }
        spec.env().forEach(variable -> variables.add(environmentVariable(variable)));
        return variables;
    }

    private EnvVar environmentVariable(EnvVariable variable) {
        EnvVarBuilder builder = new EnvVarBuilder().withName(variable.name());
        if (variable.secret() != null) {
            return builder.withNewValueFrom()
                    .withNewSecretKeyRef(
                            variable.secret().key(), variable.secret().name(), false)
                    .endValueFrom()
                    .build();
        }
        String value = Objects.requireNonNullElse(variable.value(), "");
        return builder.withValue(value.replace("$(" + EnvVariable.INGRESS_DOMAIN + ")", host))
                .build();
    }

    private static ResourceRequirements resources(ContainerSpec spec) {
        Amounts none = new Amounts(null, null);
        Amounts limits = spec.resources() == null || spec.resources().limits() == null
                ? none
                : spec.resources().limits();
        Amounts requests = ComputeResources.effectiveRequests(spec.resources());
        ResourceRequirementsBuilder builder = new ResourceRequirementsBuilder()
                .addToRequests("cpu", requests.cpu())
                .addToRequests("memory", requests.memory());
        if (limits.cpu() != null) {
            builder.addToLimits("cpu", limits.cpu());
        }
        if (limits.memory() != null) {
            builder.addToLimits("memory", limits.memory());
        }
        return builder.build();
    }

    private static ContainerPort port(PortSpec spec) {
        return new ContainerPortBuilder()
                .withName(spec.name())
                .withContainerPort(spec.port())
                .withProtocol(spec.protocol().name())
                .build();
    }

    /** Defaults to a TCP probe of the container's first port that an entrypoint uses, if any. */
    private @Nullable Probe readiness(ContainerSpec spec) {
        if (spec.readinessProbe() != null) {
            return probe(spec.readinessProbe());
        }
        return spec.ports().stream()
                .filter(port -> port.protocol() == PortSpec.Protocol.TCP && entrypointPorts.contains(port.port()))
                .findFirst()
                .map(port -> probe(ProbeSpec.tcp(port.port(), DEFAULT_PROBE_PERIOD_SECONDS)))
                .orElse(null);
    }

    private static @Nullable Probe probe(@Nullable ProbeSpec spec) {
        if (spec == null) {
            return null;
        }
        ProbeBuilder builder = new ProbeBuilder()
                .withInitialDelaySeconds(spec.initialDelaySeconds())
                .withPeriodSeconds(spec.periodSeconds())
                .withTimeoutSeconds(spec.timeoutSeconds())
                .withSuccessThreshold(spec.successThreshold())
                .withFailureThreshold(spec.failureThreshold());
        if (spec.http() != null) {
            builder.withNewHttpGet()
                    .withPath(spec.http().path())
                    .withPort(new IntOrString(spec.http().port()))
                    .withScheme(spec.http().scheme().name())
                    .endHttpGet();
        }
        if (spec.tcp() != null) {
            builder.withNewTcpSocket()
                    .withPort(new IntOrString(spec.tcp().port()))
                    .endTcpSocket();
        }
        if (spec.exec() != null) {
            builder.withNewExec().withCommand(spec.exec().command()).endExec();
        }
        return builder.build();
    }
}
