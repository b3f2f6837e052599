// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.deletion;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import net.statemesh.cli.access.Tokens;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Sources;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.operation.OperationPlan;

/** Says what becomes of the objects that refer to a deleted application. It omits those that the caller may not read. */
final class Attachments {
    private final ApiClient api;
    private final String project;

    Attachments(ApiClient api, String project) {
        this.api = api;
        this.project = project;
    }

    void describe(ApplicationView application, OperationPlan.Builder plan) {
        String name = application.name();
        describeDomains(name, plan);
        ClientErrors.unlessForbidden(() -> new Sources(api, project).find(name), Optional.<JsonNode>empty())
                .ifPresent(source -> plan.stops("The Git connection of '" + name + "' to "
                        + Sources.spec(source).repository() + " is deleted, so pushes no longer deploy."));
        List<String> jobs = application
                .object()
                .at("/spec/schedules")
                .valueStream()
                .map(job -> job.path("name").asText())
                .toList();
        if (!jobs.isEmpty()) {
            plan.stops("'" + name + "' no longer runs the " + Sentences.named("scheduled job", jobs) + ".");
        }
        ClientErrors.unlessForbidden(() -> new Tokens(api, project).all(), List.<Tokens.Known>of()).stream()
                .filter(token -> token.application().equals(name))
                .forEach(token -> plan.stays("The deploy token '" + token.name() + "' can deploy '" + name
                        + "' again, until you revoke it."));
    }

    /** @param name of an application or a virtual machine */
    void describeDomains(String name, OperationPlan.Builder plan) {
        describeDomains("application", name, plan);
    }

    void describeWebsites(String bucket, OperationPlan.Builder plan) {
        describeDomains("bucket", bucket, plan);
    }

    private void describeDomains(String field, String name, OperationPlan.Builder plan) {
        api.listIfAllowed(ApiPaths.domains(project)).stream()
                .filter(domain -> domain.path("spec").path(field).asText().equals(name))
                .map(Sentences::nameOf)
                .sorted()
                .forEach(domain -> plan.stops("The domain " + domain
                        + " serves nothing any more. It stays in the project until you remove it."));
    }
}
