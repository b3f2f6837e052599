// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.application;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Set;
import net.statemesh.api.Labels;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.run.Run;
import net.statemesh.api.source.Source;
import net.statemesh.api.source.SourceSettings;
import net.statemesh.machine.Json;

/** The objects other than releases that keep earlier values of the variables of an application's first container. */
record VariableCopies(KubernetesClient client, String project, String application) {
    void remove(Set<String> names) {
        deleteFinishedRunPods(names);
        sources().forEach(source -> removeFromSettings(source, names));
    }

    /** On an existing cluster, the master may not read Sources, and nothing builds them. */
    private List<Source> sources() {
        try {
            return client.resources(Source.class)
                    .inNamespace(project)
                    .withField("metadata.name", application)
                    .list()
                    .getItems();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            return List.of();
        }
    }

    private void deleteFinishedRunPods(Set<String> names) {
        client
                .pods()
                .inNamespace(project)
                .withLabel(Labels.APPLICATION, application)
                .withLabel(Run.LABEL)
                .list()
                .getItems()
                .stream()
                .filter(StatusConditions::isFinished)
                .filter(pod -> pod.getSpec().getContainers().getFirst().getEnv().stream()
                        .anyMatch(variable -> names.contains(variable.getName()) && variable.getValueFrom() == null))
                .forEach(pod -> client.resource(pod).delete());
    }

    private void removeFromSettings(Source source, Set<String> names) {
        SourceSettings settings = source.getSpec().settings();
        if (settings != null && names.stream().anyMatch(settings.env()::containsKey)) {
            ObjectNode patch = Json.object();
            names.forEach(patch.withObject("/spec/settings/env")::putNull);
            client.resource(source).patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
        }
    }
}
