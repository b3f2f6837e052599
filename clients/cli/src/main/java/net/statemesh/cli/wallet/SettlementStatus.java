// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import java.time.Instant;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.Amounts;
import net.statemesh.cli.Session;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.PoolContract;
import net.statemesh.payments.contract.PostedRoot;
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
            long cap = payments.pool().isPresent() ? 0 : payments.view("capOf").asLong();
            Summary summary = new Summary()
                    .add(
                            "Contract",
                            payments.pot().payments() + " on chain "
                                    + payments.pot().chainId(),
                            "pot",
                            payments.pot())
                    .text("Version", "version", payments.pot().version())
                    .text("State", "state", state.closed() ? "closed" : "open")
                    .text("Owner", "owner", state.owner())
                    .text("Settler", "settler", state.settler())
                    .add(
                            "Disputes",
                            "within " + terms.disputeSeconds() + " s · bond " + Amounts.format(terms.bondMicros())
                                    + " · arbiter " + terms.arbiter(),
                            "terms",
                            terms)
                    .amount("Deposited", "depositedMicros", state.depositedMicros())
                    .amount("Claimed", "claimedMicros", state.claimedMicros())
                    .amount("Withdrawn", "withdrawnMicros", state.withdrawnMicros());
            payments.pool()
                    .ifPresentOrElse(
                            pool -> addPool(summary, pool), () -> summary.amount("Hourly cap", "hourlyCapMicros", cap));
            pot.billing()
                    .filter(_ -> payments.pool().isPresent())
                    .map(api -> api.get("/v1/zone"))
                    .ifPresent(zone -> summary.add(
                            "Hold-back",
                            HoldBack.text(zone),
                            "holdBackSeconds",
                            zone.path("holdBackSeconds").asLong()));
            pot.former()
                    .ifPresent(former -> summary.add(
                            "Former pot",
                            former.payments().pot().payments() + ", which --former selects",
                            "former",
                            former.payments().pot()));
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
                    .map(root -> withEarnings(pot, root))
                    .ifPresent(root -> summary.add(
                            "Final",
                            root.root() + " through " + Instant.ofEpochSecond(root.periodEnd()),
                            "final",
                            root));
            payments.pending()
                    .map(root -> withEarnings(pot, root))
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

    private static void addPool(Summary summary, PoolContract pool) {
        summary.amount("Pool", "poolMicros", pool.poolMicros()).document().put("hourlyCapMicros", 0);
        pool.nextArbiter().ifPresent(next -> summary.text("Next arbiter", "nextArbiter", next));
    }

    /** A second-version root declares no sum, so it is taken from the leaves if they are available. */
    private static PostedRoot withEarnings(ZonePot pot, PostedRoot root) {
        try {
            long earned = pot.payments().pool().isEmpty()
                    ? root.earnedMicros()
                    : pot.leaves(root.root()).sumCredited();
            return new PostedRoot(
                    root.index(), root.root(), root.periodEnd(), earned, root.finalAt(), root.challenger());
        } catch (StateMeshException _) {
            return root;
        }
    }
}
