// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;
import java.util.Map;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Plan;
import org.jspecify.annotations.Nullable;

/**
 * What a deploy did to one application, or what a plan would do.
 *
 * @param build how its image was made from sources, or null
 * @param maxHourlyMicros of its replicas and volumes; null in a zone without billing
 * @param stores the hourly prices of the stores that the deploy creates for it, by description
 */
public record ApplicationResult(
        ApplicationView view,
        Plan plan,
        ObjectNode manifest,
        @Nullable ObjectNode build,
        @Nullable Long maxHourlyMicros,
        Map<String, Long> stores) {
    public ObjectNode document() {
        ObjectNode document = view.document();
        document.put("change", plan.kind().name().toLowerCase(Locale.ROOT));
        plan.changes().forEach(document.putArray("changes")::add);
        if (maxHourlyMicros != null) {
            document.put("maxHourlyMicros", stores.values().stream().reduce(maxHourlyMicros, Long::sum));
        }
        return build == null ? document : document.set("build", build);
    }

    ApplicationResult withView(ApplicationView later) {
        return new ApplicationResult(later, plan, manifest, build, maxHourlyMicros, stores);
    }

    ApplicationResult withBuild(ObjectNode buildPlan) {
        return new ApplicationResult(view, plan, manifest, buildPlan, maxHourlyMicros, stores);
    }
}
