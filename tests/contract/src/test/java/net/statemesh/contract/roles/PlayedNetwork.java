// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract.roles;

import static net.statemesh.zone.TestZone.await;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.stream.IntStream;
import net.statemesh.api.application.Access;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.PortSpec;

/** What makes a master write Services and network policies. */
final class PlayedNetwork {
    private final PlayedCloud zone;
    private final KubernetesClient admin;
    private final String project;

    PlayedNetwork(PlayedCloud zone, String project) {
        this.zone = zone;
        this.admin = zone.admin();
        this.project = project;
    }

    void run() {
        services();
        access();
    }

    private void services() {
        String name = "played-ports";
        // without a port it has no address; the next one has
        zone.deploy(project, name, listening());
        await().until(() -> admin.services().inNamespace(project).withName(name).get() != null);
        zone.change(project, name, spec -> listening(8080));
        awaitPorts(name, 1);
        zone.change(project, name, spec -> listening(8080, 9090));
        awaitPorts(name, 2);
    }

    private void access() {
        String name = "played-vault";
        zone.deploy(
                project,
                name,
                ApplicationSpec.of(ContainerSpec.of("web", "web:1"))
                        .access(new Access(List.of("shop")))
                        .build());
        await().until(() -> visitors() == 1);
        zone.change(
                project,
                name,
                spec -> spec.toBuilder()
                        .access(new Access(List.of("shop", "till")))
                        .build());
        await().until(() -> visitors() == 2);
        zone.change(project, name, spec -> spec.toBuilder().access(null).build());
        await().until(() -> visitors() == 0);
    }

    /** Whom the policies of applications let in, beside their own replicas and the zone's router. */
    private long visitors() {
        return admin.network().v1().networkPolicies().inNamespace(project).list().getItems().stream()
                .filter(policy -> !policy.getMetadata().getName().equals("statemesh-project"))
                .filter(policy -> policy.getSpec().getPolicyTypes().contains("Ingress"))
                .mapToLong(policy ->
                        policy.getSpec().getIngress().getFirst().getFrom().size() - 2)
                .sum();
    }

    private static ApplicationSpec listening(int... ports) {
        return ApplicationSpec.of(ContainerSpec.of("web", "web:1")
                        .withPorts(IntStream.of(ports).mapToObj(PortSpec::tcp).toList()))
                .drainSeconds(1)
                .build();
    }

    private void awaitPorts(String service, int count) {
        await().until(() -> {
            Service present =
                    admin.services().inNamespace(project).withName(service).get();
            return present != null && present.getSpec().getPorts().size() == count;
        });
    }
}
