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
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.zone.plan.AccountVolume;
import net.statemesh.zone.plan.Confinement;

/** The zone's own processes as pods. What they have in common is here. */
public final class ZonePods {
    /** Label by which the pods of a part are found: its value is the name of the part. */
    public static final String PART = "app.kubernetes.io/name";
    /** Where a process answers {@code /livez} and {@code /readyz}. */
    public static final int STATUS_PORT = 8081;

    static final String PRIORITY = "statemesh-system";

    /** As high as a cluster lets its own users go: without masters and routers no application is reached or replaced. */
    private static final int PRIORITY_VALUE = 1_000_000_000;

    private static final int CLOSING_SECONDS = 20;

    private ZonePods() {}

    /**
     * In the order in which they are applied.
     *
     * @param image as nodes pull it
     */
    public static List<HasMetadata> all(ZoneSettings settings, String image) {
        return List.of(priority(), MasterPods.deployment(image), RouterPods.daemonSet(settings, image));
    }

    /** Which each of them needs. */
    public static PriorityClass priority() {
        return new PriorityClassBuilder()
                .withNewMetadata()
                .withName(PRIORITY)
                .endMetadata()
                .withValue(PRIORITY_VALUE)
                .withGlobalDefault(false)
                .withDescription("Masters and routers of StateMesh")
                .build();
    }

    /** By which a Prometheus that looks for pods itself finds their {@code /metrics}. */
    static Map<String, String> scraped(int statusPort) {
        return Map.of("prometheus.io/scrape", "true", "prometheus.io/port", Integer.toString(statusPort));
    }

    /** Replaced on one node after the other. */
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

    /** With the value of a field of its own pod. */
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
     * One container that may do nothing but its work.
     *
     * @param account service account, whose name the part has too
     */
    static PodSpecBuilder pod(String account, Container container) {
        PodSpec secured = new PodSpecBuilder()
                .withServiceAccountName(account)
                .withAutomountServiceAccountToken(false)
                .withPriorityClassName(PRIORITY)
                .withEnableServiceLinks(false)
                .withTerminationGracePeriodSeconds((long) CLOSING_SECONDS)
                .withNodeSelector(Map.of("kubernetes.io/os", "linux"))
                .withAffinity(ControlNodes.notInvited())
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
     * A process of the product.
     *
     * @param role as {@code statemesh run} names it; its JVM options are in the image
     * @param memory request and limit; of the processor only the request is given, since a throttled master loses its lease
     */
    static ContainerBuilder process(String image, String role, String cpu, String memory) {
        return process(image, role, role, STATUS_PORT)
                .withNewResources()
                .withRequests(Map.of("cpu", new Quantity(cpu), "memory", new Quantity(memory)))
                .withLimits(Map.of("memory", new Quantity(memory)))
                .endResources();
    }

    /** One without resources yet, that has the JVM options of the role {@code like}. */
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
                // on a machine with much else to do a start takes its time, and another start would take no less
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
