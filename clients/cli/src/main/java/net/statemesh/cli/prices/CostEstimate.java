// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.prices;

import java.util.List;
import java.util.Optional;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.cli.client.ApiClient;
import org.jspecify.annotations.Nullable;

/**
 * The earlier name of {@link net.statemesh.cli.billing.CostEstimate}, for programs that were compiled against it.
 *
 * @deprecated use that class
 */
@Deprecated
public final class CostEstimate {
    private final net.statemesh.cli.billing.CostEstimate estimate;

    public CostEstimate(ApiClient api, String project) {
        estimate = new net.statemesh.cli.billing.CostEstimate(api, project);
    }

    public Optional<String> balanceLine(List<ApplicationSpec> before, List<ApplicationSpec> after) {
        return estimate.balanceLine(before, after);
    }

    public @Nullable Long hourlyMicros(ApplicationSpec spec) {
        return estimate.hourlyMicros(spec);
    }

    public Optional<String> line(ApplicationSpec spec) {
        return estimate.line(spec);
    }
}
