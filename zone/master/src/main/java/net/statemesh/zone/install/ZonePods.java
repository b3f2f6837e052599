// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetBuilder;
import io.fabric8.kubernetes.api.model.scheduling.v1.PriorityClass;
import io.fabric8.kubernetes.api.model.scheduling.v1.PriorityClassBuilder;
import java.util.List;
import java.util.Map;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.zone.plan.AccountVolume;
import net.statemesh.zone.plan.Confinement;

/** The shared parts of the pod specs of the zone's components. */
public final class ZonePods {
    /** The label whose value is the component's name. */
    public static final String PART = "app.kubernetes.io/name";
    /** The port that serves {@code /livez} and {@code /readyz}. */
    public static final int STATUS_PORT = 8081;

    static final String PRIORITY = "statemesh-system";

    /** The highest user-defined priority, because all applications depend on masters and routers. */
    private static final int PRIORITY_VALUE = 1_000_000_000;

    private static final int CLOSING_SECONDS = 20;

    private ZonePods() {}

    /** Returns the objects in the order in which they are applied. */
    public static List<HasMetadata> all(ZoneSettings settings, String image) {
        return List.of(priority(), MasterPods.deployment(image), RouterPods.daemonSet(settings, image));
    }

    /** Returns the PriorityClass that all these pods need. */
    public static PriorityClass priority() {
        return new PriorityClassBuilder()
                .withMetadata(ObjectMetadata.named(PRIORITY))
                .withValue(PRIORITY_VALUE)
                .withGlobalDefault(false)
                .withDescription("Masters and routers of StateMesh")
                .build();
    }

    /** Returns the annotations for Prometheus' pod discovery. */
    static Map<String, String> scraped(int statusPort) {
        return Map.of("prometheus.io/scrape", "true", "prometheus.io/port", Integer.toString(statusPort));
    }

    /** Builds a DaemonSet that updates one node at a time. */
    static DaemonSet onEachNode(String part, int statusPort, PodSpec pod) {
        return new DaemonSetBuilder()
                .withMetadata(metadata(part))
                .withNewSpec()
                .withNewSelector()
                .withMatchLabels(labels(part))
                .endSelector()
                .withNewUpdateStrategy()
                .withType("RollingUpdate")
                .withNewRollingUpdate()
                .withNewMaxUnavailable(1)
                .endRollingUpdate()
                .endUpdateStrategy()
                .withNewTemplate()
                .withNewMetadata()
                .withLabels(labels(part))
                .withAnnotations(scraped(statusPort))
                .endMetadata()
                .withSpec(pod)
                .endTemplate()
                .endSpec()
                .build();
    }

    static EnvVar variable(String name, String field) {
        return new EnvVarBuilder()
                .withName(name)
                .withNewValueFrom()
                .withNewFieldRef("v1", field)
                .endValueFrom()
                .build();
    }

    static Map<String, String> labels(String part) {
        return Map.of(PART, part);
    }

    /**
     * Builds an unprivileged pod with one container.
     *
     * @param account the service account, named after the component
     */
    static PodSpecBuilder pod(String account, Container container) {
        PodSpec secured = new PodSpecBuilder()
                .withServiceAccountName(account)
                .withAutomountServiceAccountToken(false)
                .withPriorityClassName(PRIORITY)
                .withEnableServiceLinks(false)
                .withTerminationGracePeriodSeconds((long) CLOSING_SECONDS)
                .withNodeSelector(Map.of("kubernetes.io/os", "linux"))
                .withAffinity(ControlNodes.trusted())
                .withSecurityContext(Confinement.ofPod())
                .build();
        return new PodSpecBuilder(secured)
                .withContainers(new ContainerBuilder(container)
                        .withSecurityContext(Confinement.ofContainer())
                        .build())
                .addToVolumes(AccountVolume.build())
                .addNewVolume()
                .withName("tmp")
                .withNewEmptyDir()
                .endEmptyDir()
                .endVolume();
    }

    /**
     * Builds the container of a component. It has no CPU limit, because a throttled master would lose its Lease.
     *
     * @param role the argument of {@code statemesh run}, whose JVM options are in the image
     * @param memory the request and limit
     */
    static ContainerBuilder process(String image, String role, String cpu, String memory) {
        return process(image, role, role, STATUS_PORT)
                .withNewResources()
                .withRequests(Map.of("cpu", new Quantity(cpu), "memory", new Quantity(memory)))
                .withLimits(Map.of("memory", new Quantity(memory)))
                .endResources();
    }

    /** Builds a container without resources, with the JVM options of the role {@code like}. */
    static ContainerBuilder process(String image, String role, String like, int statusPort) {
        return new ContainerBuilder()
                .withName(like)
                .withImage(image)
                .withCommand("java", "@jvm/" + like + ".args", "net.statemesh.launcher.Main", "run", role)
                .addNewPort()
                .withName("status")
                .withContainerPort(statusPort)
                .withProtocol("TCP")
                .endPort()
                // Startup is slow on a busy machine, and a restart would not be faster.
                .withStartupProbe(probe(statusPort, "/livez", 2, 150))
                .withReadinessProbe(probe(statusPort, "/readyz", 2, 2))
                .withLivenessProbe(probe(statusPort, "/livez", 10, 6))
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .addToVolumeMounts(AccountVolume.mount())
                .addNewVolumeMount()
                .withName("tmp")
                .withMountPath("/tmp")
                .endVolumeMount();
    }

    private static Probe probe(int port, String path, int periodSeconds, int failures) {
        return new ProbeBuilder()
                .withNewHttpGet()
                .withPath(path)
                .withNewPort(port)
                .endHttpGet()
                .withPeriodSeconds(periodSeconds)
                .withTimeoutSeconds(5)
                .withFailureThreshold(failures)
                .build();
    }

    static io.fabric8.kubernetes.api.model.ObjectMeta metadata(String part) {
        return new io.fabric8.kubernetes.api.model.ObjectMetaBuilder()
                .withNamespace(SystemNames.NAMESPACE)
                .withName(part)
                .withLabels(labels(part))
                .build();
    }
}
