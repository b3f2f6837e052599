// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.dependents.Dependent.Kind;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectSpec;

/** A project without controllers, whose objects are written in YAML's flow style. */
record PolicedProject(KubernetesClient admin, KubernetesClient master) {
    static final String NAME = "shop";
    static final String ACCEPTED = "accepted";

    PolicedProject {
        Project project = new Project();
        project.setMetadata(ObjectMetadata.named(NAME));
        project.setSpec(ProjectSpec.ownedBy("ann"));
        admin.resource(project).create();
        admin.raw("/api/v1/namespaces", "POST", """
                {"metadata": {"name": "shop", "labels": {"statemesh.net/project": "shop"}}}""");
        admin.raw("/api/v1/namespaces/shop/serviceaccounts", "POST", """
                {"metadata": {"name": "idle"}}""");
    }

    /** Returns {@link #ACCEPTED}, or the code and the message of a policy's refusal, or the whole of another error. */
    static String outcome(Runnable request) {
        try {
            request.run();
            return ACCEPTED;
        } catch (KubernetesClientException e) {
            assertThat(e.getStatus()).as(e.toString()).isNotNull();
            return e.getStatus().getMessage().replaceFirst(".* denied request: (?=SM-)", "");
        }
    }

    void create(Kind kind, String name, String fields) {
        ObjectNode object = (ObjectNode) tree("{" + fields + "}");
        object.put("apiVersion", kind.apiVersion()).put("kind", kind.typeName());
        object.withObject("/metadata").put("name", name);
        admin.raw(kind.path(NAME), "POST", object.toString());
        if (object.has("status")) {
            object(admin, kind, name)
                    .subresource("status")
                    .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\": " + object.get("status") + "}");
        }
    }

    void createApplication(String name, String metadata, String spec) {
        create(
                Kind.APPLICATION,
                name,
                "metadata: {%s}, spec: {containers: [{name: c, image: i}], %s}".formatted(metadata, spec));
    }

    String patch(Kind kind, String name, String fields) {
        return patch(admin, kind, name, fields);
    }

    String patch(KubernetesClient client, Kind kind, String name, String fields) {
        return outcome(() -> object(client, kind, name)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        tree("{" + fields + "}").toString()));
    }

    /** @param rest the name and the query */
    String delete(Kind kind, String rest) {
        return outcome(() -> admin.raw(kind.path(NAME) + rest, "DELETE", null));
    }

    JsonNode tree(String yaml) {
        return admin.getKubernetesSerialization().unmarshal("---\n" + yaml, JsonNode.class);
    }

    static Resource<GenericKubernetesResource> object(KubernetesClient client, Kind kind, String name) {
        GenericKubernetesResource object = new GenericKubernetesResource();
        object.setMetadata(ObjectMetadata.named(NAME, name));
        object.setApiVersion(kind.apiVersion());
        object.setKind(kind.typeName());
        return client.resource(object);
    }
}
