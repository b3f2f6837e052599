// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.application;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;

/**
 * Rejects the replacement of a ready replica that has a volume if the new replica lacks a Secret, because the old one
 * stops first. This check runs in the client, because the master does not read an application's Secrets.
 */
public final class RequiredSecrets {
    private static final int MAX_SHOWN = 20;

    private RequiredSecrets() {}

    public static void require(ApiClient api, ApplicationView current, ApplicationSpec next) {
        if (current.readyReplicas() == 0 || next.volumes().isEmpty() || next.stopped()) {
            return;
        }
        String project = current.object().at("/metadata/namespace").asText();
        Stream<EnvVariable.SecretKey> variables = Stream.concat(
                        next.initContainers().stream(), next.containers().stream())
                .flatMap(container -> container.env().stream())
                .flatMap(variable -> Stream.ofNullable(variable.secret()));
        List<String> missing = Stream.concat(variables, next.secrets().stream().map(Mounts.Secret::secret))
                .distinct()
                // A deploy token cannot read Secrets. A missing one then shows in the application's status.
                .flatMap(entry ->
                        ClientErrors.unlessForbidden(() -> problem(api, project, entry).stream(), Stream.empty()))
                .distinct()
                .limit(MAX_SHOWN)
                .toList();
        if (!missing.isEmpty()) {
            throw new StateMeshException(
                    RolloutErrors.SECRET_MISSING,
                    "A new replica of '" + current.name() + "' could not start, so the running one was not stopped.",
                    missing,
                    List.of(
                            "create the Secret, or for bucket.NAME.KEY: statemesh buckets keys NAME --create KEY",
                            "deploy '" + current.name() + "' without the reference to the Secret"));
        }
    }

    private static Optional<String> problem(ApiClient api, String project, EnvVariable.SecretKey entry) {
        Optional<JsonNode> secret = api.find(ApiPaths.secrets(project) + "/" + ApiPaths.encode(entry.name()));
        if (secret.isEmpty()) {
            return Optional.of("the Secret '" + entry.name() + "' does not exist");
        }
        return secret.get().path("data").has(entry.key())
                ? Optional.empty()
                : Optional.of("the Secret '" + entry.name() + "' has no key '" + entry.key() + "'");
    }
}
