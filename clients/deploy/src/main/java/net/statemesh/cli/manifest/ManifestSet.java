// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.yaml.YamlTree;

/**
 * Objects of any kind, read from the formats that kubectl accepts: multiple YAML documents, Lists and JSON.
 * Applications are checked against their schema. Other objects need only an apiVersion, kind and name; the API server
 * validates them later.
 *
 * @param manifests in write order
 * @param notes explain which objects were skipped
 */
public record ManifestSet(List<Manifest> manifests, List<String> notes) {
    private static final int MAX_OBJECTS = 2000;
    private static final int MAX_SHOWN = 20;
    private static final List<String> SET_BY_SERVERS = List.of(
            "uid",
            "resourceVersion",
            "generation",
            "creationTimestamp",
            "deletionTimestamp",
            "managedFields",
            "selfLink");

    /** Whether all documents are meant to be Applications, so that {@link Manifests} should validate the text. */
    public static boolean hasOnlyApplications(String text, String source) {
        return YamlTree.parseAnySize(text, source).stream()
                .map(YamlTree::value)
                .noneMatch(document -> document.path("apiVersion").isTextual()
                        && document.path("kind").isTextual()
                        && (!document.path("apiVersion").asText().startsWith(ApiGroup.GROUP + "/")
                                || document.path("kind").asText().matches("Project|ApplicationList")));
    }

    /** Parses texts, keyed by file name. Throws one error for all mistakes. */
    public static ManifestSet read(Map<String, String> texts) {
        ManifestSet found = new ManifestSet(new ArrayList<>(), new ArrayList<>());
        List<String> problems = new ArrayList<>();
        texts.forEach((source, text) ->
                YamlTree.parseAnySize(text, source).forEach(document -> found.add(document, source, problems)));
        if (found.manifests().size() > MAX_OBJECTS) {
            problems.add("there are " + found.manifests().size() + " objects: the limit is " + MAX_OBJECTS);
        }
        if (found.manifests().isEmpty() && problems.isEmpty()) {
            problems.add("there are no objects to deploy in " + String.join(", ", texts.keySet()));
        }
        refuse(problems);
        return new ManifestSet(
                found.manifests().stream().sorted(Manifest.WRITING_ORDER).toList(), found.notes());
    }

    public static void refuse(List<String> problems) {
        if (!problems.isEmpty()) {
            throw new StateMeshException(
                    CliErrors.MANIFEST,
                    "Nothing was changed: "
                            + (problems.size() == 1
                                    ? "there is 1 mistake."
                                    : "there are " + problems.size() + " mistakes."),
                    problems.stream().limit(MAX_SHOWN).toList(),
                    List.of());
        }
    }

    private void add(YamlTree document, String source, List<String> problems) {
        JsonNode value = document.value();
        String origin = source + ":" + document.lineOf("");
        if (value.path("kind").asText().endsWith("List") && value.has("items")) {
            for (int i = 0; i < value.path("items").size(); i++) {
                add(document.item("items", i), source, problems);
            }
            return;
        }
        if (!(value instanceof ObjectNode object
                && value.path("apiVersion").isTextual()
                && value.path("kind").isTextual())) {
            problems.add(origin + ": the accepted value is an object with apiVersion and kind");
            return;
        }
        Manifest manifest = new Manifest(object, origin);
        String hook = object.at("/metadata/annotations").path("helm.sh/hook").asText("install");
        if (!hook.contains("install") && !hook.contains("upgrade")) {
            notes.add(origin + ": " + manifest + " is left out: Helm creates it only for " + hook);
        } else if (manifest.isApplication()) {
            Manifests.problemsOf(document, Schema.ofApplications())
                    .forEach(problem -> problems.add(source + " " + problem));
            manifests.add(new Manifest(Manifests.applicable(object), origin));
        } else if (!object.at("/metadata/name").isTextual() || manifest.name().matches("\\.{0,2}")) {
            problems.add(origin + ": " + manifest.kind() + " needs a metadata.name, by which the next deploy finds it");
        } else {
            object.remove("status");
            object.withObject("/metadata").remove(SET_BY_SERVERS);
            // Templates write keys without values. Drop those only in built-in kinds, because null may be significant
            // in a custom resource.
            if (!manifest.apiVersion().matches(".*\\..*/.*(?<!\\.k8s\\.io/v[a-z0-9]{1,9})")) {
                Manifests.dropNulls(object);
            }
            manifests.add(manifest);
        }
    }
}
