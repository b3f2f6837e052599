// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.store;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.application.RolloutErrors;
import net.statemesh.cli.billing.CostEstimate;
import net.statemesh.cli.billing.StorePart;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.operation.OperationPlan;

/** Checks a change of a store or a machine against the project's quota and spend limit, and prices it. */
public record Expenses(ApiClient api, String project) {
    /**
     * Throws if the quota or the spend limit does not allow {@code after} in the place of {@code before}.
     *
     * @return a warning if the project's funds do not cover the change
     */
    public Optional<String> admit(List<ApplicationSpec> before, List<ApplicationSpec> after) {
        return admit(new CostEstimate(api, project), before, after);
    }

    /**
     * Like {@link #admit}, and adds the prices to a plan. The object server has a price, but is not required, because a
     * store also works without its backups.
     */
    public void plan(OperationPlan.Builder plan, List<ApplicationSpec> before, List<StorePart> after) {
        CostEstimate estimate = new CostEstimate(api, project);
        List<StorePart> own = after.stream()
                .filter(part -> !part.equals(StorePart.OBJECT_SERVER))
                .toList();
        Optional<String> warning =
                admit(estimate, before, own.stream().map(StorePart::spec).toList());
        // The line of a server also has the price of its traffic.
        own.forEach(part ->
                (part.spec().stopped() ? estimate.line(part) : estimate.line(part.spec())).ifPresent(plan::costs));
        if (own.size() < after.size()) {
            estimate.line(StorePart.OBJECT_SERVER)
                    .ifPresent(line -> plan.costs(
                            line + " It holds the backups, and is charged once for all buckets of the project."));
        }
        warning.ifPresent(plan::costs);
    }

    private Optional<String> admit(CostEstimate estimate, List<ApplicationSpec> before, List<ApplicationSpec> after) {
        requireQuota(before, after);
        return estimate.admit(before, after);
    }

    /** The zone enforces the quota. This only refuses early, and accepts everything if the caller may not read the Project. */
    private void requireQuota(List<ApplicationSpec> before, List<ApplicationSpec> after) {
        Optional<JsonNode> limited = ClientErrors.unlessForbidden(
                        () -> api.findPath(ApiPaths.project(project)), Optional.<JsonNode>empty())
                .filter(found -> !found.at("/spec/quota").isEmpty());
        if (limited.isEmpty()) {
            return;
        }
        JsonNode quota = limited.get().at("/spec/quota");
        List<String> excesses = QuotaShare.of(after)
                .minus(QuotaShare.of(before))
                .excesses(
                        quota,
                        QuotaShare.used(
                                limited.get().at("/status/usage"), quota.hasNonNull("storage") ? storageBytes() : 0));
        if (!excesses.isEmpty()) {
            throw new StateMeshException(
                    RolloutErrors.QUOTA_EXCEEDED,
                    "Nothing was changed, because the request does not fit into the quota of project '" + project
                            + "'.",
                    excesses,
                    List.of("request less", "ask the zone administrator for a larger quota"));
        }
    }

    /** A deleted volume counts until it is purged. */
    private long storageBytes() {
        return new ProjectVolumes(api, project)
                .all().stream()
                        .filter(volume -> !volume.isDeleted()
                                || !volume.volume().at("/spec/purge").asBoolean())
                        .mapToLong(volume -> volume.sizeBytes()
                                + volume.status().path("snapshotBytes").asLong())
                        .sum();
    }
}
