// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Plan;
import org.jspecify.annotations.Nullable;

/**
 * What a deploy did to one application, or what a plan would do.
 *
 * @param build how its image was made from sources, or null
 * @param maxHourlyMicros null in a zone without billing
 */
public record ApplicationResult(
        ApplicationView view,
        Plan plan,
        ObjectNode manifest,
        @Nullable ObjectNode build,
        @Nullable Long maxHourlyMicros) {
    public ObjectNode document() {
        ObjectNode document = view.document();
        document.put("change", plan.kind().name().toLowerCase(Locale.ROOT));
        plan.changes().forEach(document.putArray("changes")::add);
        if (maxHourlyMicros != null) {
            document.put("maxHourlyMicros", maxHourlyMicros);
        }
        return build == null ? document : document.set("build", build);
    }

    ApplicationResult withView(ApplicationView later) {
        return new ApplicationResult(later, plan, manifest, build, maxHourlyMicros);
    }

    ApplicationResult withBuild(ObjectNode buildPlan) {
        return new ApplicationResult(view, plan, manifest, buildPlan, maxHourlyMicros);
    }
}
