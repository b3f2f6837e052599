// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import java.util.Optional;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.Amounts;
import net.statemesh.cli.Session;
import net.statemesh.cli.chain.AccountKey;
import net.statemesh.cli.chain.WorkloadEarnings;
import net.statemesh.client.ChainClient;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.tree.Leaves;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Adds the income from workloads to {@code node earnings}. */
final class NodeEarnings implements WorkloadEarnings {
    private final Session session;

    @Option(names = "--claim", description = "Pay the settled earnings from workloads to the node's owner.")
    private boolean claim;

    @Mixin
    private final AutoClaimOption automatic = new AutoClaimOption();

    @Mixin
    private final PotOptions options = new PotOptions();

    @Mixin
    private final AccountKey key = new AccountKey();

    private boolean unavailable;
    private Optional<Leaves> leaves = Optional.empty();

    NodeEarnings(Session session) {
        this.session = session;
    }

    @Override
    public Optional<Report> of(ChainClient chain, Address payee, boolean isCurrentZone) {
        boolean required = claim || automatic.isGiven() || options.hasFile();
        if (!required && (unavailable || !isCurrentZone)) {
            return Optional.empty();
        }
        if (!isCurrentZone && !options.hasFile()) {
            throw PaymentErrors.error(
                    PaymentErrors.NO_LEAVES,
                    "A claim needs the leaves of the node's zone.",
                    "log in to that zone and omit --zone, or pass --leaves FILE");
        }
        try (ZonePot pot = options.open(session, new Chain(chain::exchange))) {
            return Optional.of(report(pot, payee));
        } catch (StateMeshException e) {
            if (required) {
                throw e;
            }
            // The tower's rewards are on the chain, and are shown even if billing is down.
            unavailable = true;
            if (!e.code().equals(BillingErrors.NOT_ENABLED)) {
                session.console().progress("Earnings from workloads are not shown. " + e.sentence());
            }
            return Optional.empty();
        }
    }

    private Report report(ZonePot pot, Address payee) {
        leaves = leaves.or(pot::finalLeaves);
        automatic.apply(pot, payee, () -> key.read(session));
        long due = claim ? Earnings.of(pot, leaves, payee).claimableMicros() : 0;
        if (due > 0) {
            pot.submit(leaves.orElseThrow().claim(pot.payments(), payee), () -> key.read(session));
            session.console().done("Paid " + Amounts.format(due) + " to " + payee + ".");
        }
        Earnings earnings = Earnings.of(pot, leaves, payee);
        return new Report(earnings.document(), earnings.text());
    }
}
