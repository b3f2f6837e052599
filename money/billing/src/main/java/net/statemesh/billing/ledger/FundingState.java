// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.ledger;

import java.util.Optional;
import net.statemesh.api.Reason;
import net.statemesh.api.billing.Pause;

/** How well a project is funded, from best to worst. The names are stored. */
public enum FundingState {
    FUNDED,
    WEEK_LEFT,
    DAY_LEFT,
    HOUR_LEFT,
    PAUSE_PENDING,
    OUT_OF_FUNDS,
    SPEND_LIMIT;

    public Optional<Pause> pause() {
        return switch (this) {
            case OUT_OF_FUNDS -> Optional.of(Pause.OUT_OF_FUNDS);
            case SPEND_LIMIT -> Optional.of(Pause.SPEND_LIMIT);
            case FUNDED, WEEK_LEFT, DAY_LEFT, HOUR_LEFT, PAUSE_PENDING -> Optional.empty();
        };
    }

    public String reason() {
        return switch (this) {
            case FUNDED -> Reason.FUNDED;
            case WEEK_LEFT, DAY_LEFT, HOUR_LEFT -> Reason.FUNDS_LOW;
            case PAUSE_PENDING -> Reason.PAUSE_PENDING;
            case OUT_OF_FUNDS, SPEND_LIMIT -> pause().orElseThrow().reason();
        };
    }
}
