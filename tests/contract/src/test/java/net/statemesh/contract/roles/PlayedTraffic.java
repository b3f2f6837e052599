// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract.roles;

import static net.statemesh.zone.TestZone.await;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.networking.v1.IngressBuilder;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import net.statemesh.api.SystemNames;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Autoscaling;
import net.statemesh.api.application.ComputeResources;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.application.PortSpec;
import net.statemesh.api.ingress.IngressClasses;
import net.statemesh.api.route.RulesJson;
import net.statemesh.contract.engine.Call;

/** What makes master and router deal with Ingresses and with the load of applications. */
final class PlayedTraffic {
    private static final String NAME = "played-elastic";

    private final PlayedCloud zone;
    private final String project;
    private final Supplier<Set<Call>> calls;

    PlayedTraffic(PlayedCloud zone, String project, Supplier<Set<Call>> calls) {
        this.zone = zone;
        this.project = project;
        this.calls = calls;
    }

    void run() {
        ContainerSpec web = ContainerSpec.of("web", "web:1")
                .withPorts(List.of(PortSpec.tcp(8080)))
                .withResources(ComputeResources.exactly(new Quantity("10m"), new Quantity("16Mi")));
        zone.deploy(
                project,
                NAME,
                ApplicationSpec.of(web)
                        .entrypoints(List.of(
                                Entrypoint.toPort(8080).withRules(RulesJson.read("{\"allowFrom\": [\"192.0.2.1\"]}"))))
                        .autoscaling(new Autoscaling(1, 2, 10, 50, null, null, null))
                        .build());
        zone.admin()
                .resource(new IngressBuilder()
                        .withNewMetadata()
                        .withNamespace(project)
                        .withName(NAME)
                        .endMetadata()
                        .withNewSpec()
                        .withIngressClassName(IngressClasses.NAME)
                        .withNewDefaultBackend()
                        .withNewService()
                        .withName(NAME)
                        .withNewPort()
                        .withNumber(8080)
                        .endPort()
                        .endService()
                        .endDefaultBackend()
                        .endSpec()
                        .build())
                .create();

        awaitCall(PlayedCloud.ROUTER, "list", "", "services"); // Kubernetes writes a watch down when it has ended
        await().ignoreExceptions().until(() -> zone.askRouter(host()) == HttpURLConnection.HTTP_FORBIDDEN);
        awaitCall(PlayedCloud.ROUTER, "create", "", "events");
        awaitCall(PlayedCloud.MASTER, "list", "metrics.k8s.io", "pods");
        await().until(() -> !zone.admin()
                .configMaps()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(SystemNames.TRAFFIC_CONFIG_MAP)
                .get()
                .getData()
                .isEmpty());

        zone.admin()
                .resources(Application.class)
                .inNamespace(project)
                .withName(NAME)
                .delete();
    }

    private String host() {
        Application application = zone.admin()
                .resources(Application.class)
                .inNamespace(project)
                .withName(NAME)
                .get();
        return URI.create(application.getStatus().urls().getFirst()).getHost();
    }

    private void awaitCall(String user, String verb, String group, String resource) {
        await().until(() -> calls.get().stream()
                .anyMatch(call -> call.user().equals(user)
                        && call.verb().equals(verb)
                        && call.group().equals(group)
                        && call.resource().equals(resource)));
    }
}
