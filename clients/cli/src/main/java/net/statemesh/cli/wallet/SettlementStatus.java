// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import java.time.Instant;
import net.statemesh.api.price.Amounts;
import net.statemesh.cli.Session;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.Terms;

/** {@code settlement status}. */
final class SettlementStatus extends PotCommand {
    SettlementStatus(Session session) {
        super(session);
    }

    @Override
    public Integer call() {
        try (ZonePot pot = open()) {
            PaymentsContract payments = pot.payments();
            PaymentsContract.State state = payments.state();
            Terms terms = state.terms();
            long cap = payments.view("capOf").asLong();
            Summary summary = new Summary()
                    .add(
                            "Contract",
                            payments.pot().payments() + " on chain "
                                    + payments.pot().chainId(),
                            "pot",
                            payments.pot())
                    .text("State", "state", state.closed() ? "closed" : "open")
                    .text("Owner", "owner", state.owner())
                    .text("Settler", "settler", state.settler())
                    .add(
                            "Disputes",
                            "within " + terms.disputeSeconds() + " s · bond " + Amounts.format(terms.bondMicros())
                                    + " · arbiter " + terms.arbiter(),
                            "terms",
                            terms)
                    .amount("Hourly cap", "hourlyCapMicros", cap)
                    .amount("Deposited", "depositedMicros", state.depositedMicros())
                    .amount("Claimed", "claimedMicros", state.claimedMicros())
                    .amount("Withdrawn", "withdrawnMicros", state.withdrawnMicros());
            if (state.hourlyCapMicros() != cap) {
                summary.add(
                        "Next cap",
                        Amounts.format(state.hourlyCapMicros()) + " from "
                                + Instant.ofEpochSecond(
                                        payments.view("potOf").get("nextCapAt").asLong()),
                        "nextCapMicros",
                        state.hourlyCapMicros());
            }
            payments.lastFinal()
                    .ifPresent(root -> summary.add(
                            "Final",
                            root.root() + " through " + Instant.ofEpochSecond(root.periodEnd()),
                            "final",
                            root));
            payments.pending()
                    .ifPresent(root -> summary.add(
                            "Pending",
                            root.root()
                                    + (root.disputed()
                                            ? " disputed by " + root.challenger()
                                            : " until " + Instant.ofEpochSecond(root.finalAt())),
                            "pending",
                            root));
            pot.billing()
                    .map(api -> api.get("/payments/status").path("problem").asText())
                    .filter(problem -> !problem.isEmpty())
                    .ifPresent(problem -> summary.text("Problem", "problem", problem));
            return report(summary.document(), summary.text());
        }
    }
}
