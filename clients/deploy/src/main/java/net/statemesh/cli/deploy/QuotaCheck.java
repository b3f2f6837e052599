// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Quantities;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.RolloutErrors;
import net.statemesh.cli.application.Statuses;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.operation.DeployListener;

/**
 * Refuses a deploy that cannot fit into its project's quota, before anything is written. It reserves nothing, and
 * accepts every deploy if the caller may not read the Project.
 */
public record QuotaCheck(Applications applications, DeployListener listener) {
    /** Checks the Applications as they would be stored. The stream is consumed only if the project has a quota. */
    public void require(Stream<JsonNode> wanted) {
        require(wanted, Set.of());
    }

    /** @param removed the names of the applications that the deploy deletes */
    void require(Stream<JsonNode> wanted, Set<String> removed) {
        Optional<JsonNode> project =
                project().filter(found -> !found.at("/spec/quota").isEmpty());
        if (project.isEmpty()) {
            return;
        }
        Map<String, ApplicationSpec> present =
                byName(applications.api().listIfAllowed(ApiPaths.applications(applications.project())).stream());
        present.keySet().removeAll(removed);
        QuotaFit fit = new QuotaFit(project.get(), present, byName(wanted), claims(project.get()));
        List<String> excesses = fit.excesses();
        if (!excesses.isEmpty()) {
            throw new StateMeshException(
                    RolloutErrors.QUOTA_EXCEEDED,
                    "Nothing was changed: the deploy does not fit into the quota of project '" + applications.project()
                            + "'.",
                    excesses,
                    List.of("request less", "ask the zone administrator for a larger quota"));
        }
        fit.warnings().forEach(listener::progress);
    }

    private Map<String, Long> claims(JsonNode project) {
        if (!project.at("/spec/quota").hasNonNull("storage")) {
            return Map.of();
        }
        return applications.api().listIfAllowed(ApiPaths.claims(applications.project())).stream()
                .filter(claim -> !claim.path("metadata").has("deletionTimestamp"))
                .collect(Collectors.toMap(
                        claim -> claim.at("/metadata/name").asText(),
                        claim -> Quantities.bytes(new Quantity(
                                claim.at("/spec/resources/requests/storage").asText("0")))));
    }

    private Optional<JsonNode> project() {
        // A deploy token cannot read the Project. The rollout will report the quota.
        return ClientErrors.unlessForbidden(
                () -> applications.api().findPath(ApiPaths.project(applications.project())), Optional.empty());
    }

    private static Map<String, ApplicationSpec> byName(Stream<JsonNode> objects) {
        Map<String, ApplicationSpec> specs = new LinkedHashMap<>();
        objects.filter(object -> !object.path("metadata").has("deletionTimestamp"))
                .forEach(object -> specs.put(object.at("/metadata/name").asText(), Statuses.spec(object)));
        return specs;
    }
}
