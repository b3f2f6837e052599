// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import net.statemesh.api.Labels;
import net.statemesh.api.NodeAgent;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Release;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectPhase;
import net.statemesh.api.project.ProjectSpec;

/** What people and machines do to a zone, whichever API server it has. */
public interface PlayedZone {
    /** May do everything. */
    KubernetesClient admin();

    /** Runs what is on the nodes. */
    FakeKubelet kubelet();

    /** A node that is ready. It renews no lease before {@link FakeKubelet#live} is told so. */
    default Node addNode(String name, String cpu) {
        Node node = new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .addToLabels(Labels.HOSTNAME, name)
                .endMetadata()
                .withNewStatus()
                .withNewNodeInfo()
                .withKubeletVersion(NodeAgent.VERSION)
                .endNodeInfo()
                .addNewCondition()
                .withType("Ready")
                .withStatus("True")
                .endCondition()
                .addToAllocatable("cpu", new Quantity(cpu))
                .addToAllocatable("memory", new Quantity("4Gi"))
                .addToAllocatable("pods", new Quantity("110"))
                .endStatus()
                .build();
        admin().resource(node).create();
        // controllers of a real Kubernetes write to a new node as well
        return TestZone.await()
                .until(
                        () -> admin().nodes().withName(name).editStatus(created -> {
                            created.setStatus(node.getStatus());
                            return created;
                        }),
                        Objects::nonNull);
    }

    /** Waits until the project can be used. */
    default void addProject(String name, ProjectSpec spec) {
        Project project = new Project();
        project.setMetadata(new ObjectMetaBuilder().withName(name).build());
        project.setSpec(spec);
        admin().resource(project).create();
        TestZone.await().until(() -> project(name).getStatus().phase() == ProjectPhase.READY);
    }

    default void suspend(String project, boolean suspended) {
        admin().resource(project(project))
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"spec\": {\"suspension\": %s}}"
                                .formatted(suspended ? "{\"reason\": \"Phishing\"}" : "null"));
    }

    /** Replaces the zone's settings. */
    default void settings(ZoneSettings settings) {
        rawSettings(settings.toConfigMap().getData());
    }

    default void rawSettings(Map<String, String> data) {
        admin().configMaps()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(SystemNames.ZONE_CONFIG_MAP)
                .edit(configMap -> {
                    configMap.setData(data);
                    return configMap;
                });
    }

    default Project project(String name) {
        return admin().resources(Project.class).withName(name).get();
    }

    default void deploy(String project, String name, ApplicationSpec spec) {
        Application application = new Application();
        application.setMetadata(
                new ObjectMetaBuilder().withNamespace(project).withName(name).build());
        application.setSpec(spec);
        admin().resource(application).create();
    }

    default void change(String project, String name, UnaryOperator<ApplicationSpec> change) {
        TestZone.await().until(() -> {
            try {
                admin().resources(Application.class)
                        .inNamespace(project)
                        .withName(name)
                        .edit(application -> {
                            application.setSpec(change.apply(application.getSpec()));
                            return application;
                        });
                return true;
            } catch (KubernetesClientException e) {
                if (e.getCode() == 409) {
                    return false;
                }
                throw e;
            }
        });
    }

    default Application application(String project, String name) {
        return admin().resources(Application.class)
                .inNamespace(project)
                .withName(name)
                .get();
    }

    /** Oldest first. */
    default List<Release> releases(String project) {
        return admin().resources(Release.class).inNamespace(project).list().getItems().stream()
                .sorted(Comparator.comparing(release -> release.getSpec().number()))
                .toList();
    }

    default List<Pod> pods(String project) {
        return admin().pods().inNamespace(project).list().getItems();
    }
}
