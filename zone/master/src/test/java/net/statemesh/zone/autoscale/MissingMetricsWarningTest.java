// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.autoscale;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import net.statemesh.api.application.Autoscaling;
import net.statemesh.zone.plan.autoscale.Reading;
import net.statemesh.zone.plan.autoscale.Requests;
import net.statemesh.zone.plan.autoscale.Scaler;
import net.statemesh.zone.plan.autoscale.Target;
import org.junit.jupiter.api.Test;

class MissingMetricsWarningTest {
    private static Scaler.Look look(long nowMillis, int unmeasured) {
        return new Scaler.Look(
                nowMillis,
                new Autoscaling(1, 5, null, 50, null, null, null),
                1,
                2,
                false,
                new Requests(0, false, false),
                Map.of(Target.CPU, new Reading(0, unmeasured)));
    }

    @Test
    void figuresThatStayOutAreToldOnceEachTime() {
        long patience = MissingMetricsWarning.PATIENCE_MILLIS;
        MissingMetricsWarning blindness = new MissingMetricsWarning(0);

        assertThat(blindness.of(look(patience - 1, 2))).isEmpty();
        assertThat(blindness.of(look(patience, 2))).get().asString().contains("metrics server");
        assertThat(blindness.of(look(3 * patience, 2))).isEmpty();
        assertThat(blindness.of(look(4 * patience, 1))).isEmpty();
        assertThat(blindness.of(look(5 * patience, 2))).isPresent();
    }
}
