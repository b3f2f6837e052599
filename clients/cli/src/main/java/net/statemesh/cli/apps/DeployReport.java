// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.cli.deploy.ApplicationResult;
import net.statemesh.cli.deploy.DeployResult;
import net.statemesh.cli.deploy.ObjectChange;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.Format;

/** Prints the result of a deploy to standard output: the applications' URLs, or JSON or YAML. */
record DeployReport(Console console, Format format, boolean dryRun) {
    void print(DeployResult result) {
        if (result.ofAnyKinds()) {
            print(result.objects(), result.applications());
        } else {
            print(result.applications());
        }
    }

    void print(List<ApplicationResult> outcomes) {
        switch (format) {
            case YAML -> console.result(dryRun ? manifests(outcomes) : Documents.text(document(outcomes), format));
            case JSON -> console.result(Documents.text(document(outcomes), format));
            case NAME ->
                outcomes.forEach(outcome -> console.result(outcome.view().name()));
            case TABLE, WIDE ->
                outcomes.stream()
                        .filter(outcome -> !outcome.view().urls().isEmpty())
                        .forEach(outcome -> console.result(outcome.view().url()));
        }
    }

    /**
     * Prints a deploy that includes other kinds. A YAML dry run prints the manifests except Secrets. Any other document
     * is a list.
     */
    private void print(List<ObjectChange> objects, List<ApplicationResult> outcomes) {
        ArrayNode all = JsonNodeFactory.instance.arrayNode();
        objects.forEach(object -> all.add(object.document()));
        outcomes.forEach(outcome -> all.add(outcome.document().put("kind", "Application")));
        if (format == Format.YAML && dryRun) {
            objects.stream()
                    .map(ObjectChange::manifest)
                    .filter(manifest -> !manifest.kind().equals("Secret"))
                    .forEach(manifest -> console.result(Documents.text(manifest.object(), format) + "\n---"));
            print(outcomes);
        } else if (format.isDocument()) {
            console.result(Documents.text(all, format));
        } else {
            objects.stream()
                    .filter(object -> format == Format.NAME)
                    .forEach(object -> console.result(object.manifest().toString()));
            print(outcomes);
        }
    }

    private static JsonNode document(List<ApplicationResult> outcomes) {
        return outcomes.size() == 1
                ? outcomes.getFirst().document()
                : JsonNodeFactory.instance
                        .arrayNode()
                        .addAll(outcomes.stream()
                                .map(ApplicationResult::document)
                                .toList());
    }

    /** Returns the manifests in the form that {@code deploy -f} accepts. */
    private static String manifests(List<ApplicationResult> outcomes) {
        List<String> documents = new ArrayList<>();
        outcomes.forEach(outcome -> documents.add(Documents.text(outcome.manifest(), Format.YAML)));
        return String.join("\n---\n", documents);
    }
}
