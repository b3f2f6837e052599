// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import net.statemesh.api.ApiGroup;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.compose.Stack;
import net.statemesh.machine.Json;

/**
 * The Secret of a template's instance. Its data are the generated values, and its annotations record the last images of
 * deleted applications.
 */
public record TemplateSecret(ApiClient api, String project, String instance) {
    /** The name of an instance's compose project is this prefix and the name of the instance. */
    public static final String STACK_PREFIX = "template-";

    public static String imageAnnotation(String application) {
        return "image." + ApiGroup.GROUP + "/" + application;
    }

    /** Without the permission, it records nothing, and a later deploy of the template asks for the image. */
    static void recordDeletion(Applications applications, ApplicationView application) {
        String stack =
                application.object().at("/metadata/labels").path(Stack.LABEL).asText();
        if (stack.startsWith(STACK_PREFIX)) {
            TemplateSecret secret = new TemplateSecret(
                    applications.api(), applications.project(), stack.substring(STACK_PREFIX.length()));
            if (ClientErrors.unlessForbidden(() -> secret.find().isPresent(), false)) {
                secret.annotate(Json.object().put(imageAnnotation(application.name()), application.image()));
            }
        }
    }

    public String name() {
        return "template." + instance;
    }

    public Optional<JsonNode> find() {
        return api.find(path());
    }

    /** Merges the annotations into those of the Secret. A null value removes one. */
    public void annotate(ObjectNode annotations) {
        ObjectNode patch = Json.object();
        patch.putObject("metadata").set("annotations", annotations);
        api.mergePatch(path(), patch);
    }

    private String path() {
        return ApiPaths.secrets(project) + "/" + ApiPaths.encode(name());
    }
}
