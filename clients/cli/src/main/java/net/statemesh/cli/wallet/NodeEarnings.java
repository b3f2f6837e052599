// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.Amounts;
import net.statemesh.cli.Session;
import net.statemesh.cli.billing.BillingApi;
import net.statemesh.cli.chain.AccountKey;
import net.statemesh.cli.chain.EarningsRecord;
import net.statemesh.cli.chain.OperatorMachine;
import net.statemesh.cli.chain.WorkloadEarnings;
import net.statemesh.client.ChainClient;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.tree.Leaves;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Adds the income from workloads to {@code node earnings}. */
final class NodeEarnings implements WorkloadEarnings {
    private final Session session;
    private final OperatorMachine machine;

    @Option(names = "--claim", description = "Pay the settled earnings from workloads to the node's owner.")
    private boolean claim;

    @Mixin
    private final AutoClaimOption automatic = new AutoClaimOption();

    @Mixin
    private final PotOptions options = new PotOptions();

    @Mixin
    private final AccountKey key = new AccountKey();

    private boolean unavailable;
    private final Map<Pot, Optional<Leaves>> leaves = new HashMap<>();

    NodeEarnings(Session session) {
        this(session, OperatorMachine.THIS);
    }

    NodeEarnings(Session session, OperatorMachine machine) {
        this.session = session;
        this.machine = machine;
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
        try (ZonePot pot = options.open(this::billing, _ -> new Chain(chain::exchange))) {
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

    @Override
    public Optional<Report> afterLeaving(EarningsRecord left, Optional<String> rpc) {
        try (ZonePot pot = options.open(
                left::billing,
                billing -> rpc.map(Chain::at)
                        .or(() -> billing.map(BillingApi::potView))
                        .orElseThrow(() -> PaymentErrors.error(
                                PaymentErrors.INVALID,
                                "--leaves and --pot need a chain node, because this machine has left the zone.",
                                "--rpc URL")))) {
            return Optional.of(report(pot, left.payee()));
        }
    }

    private BillingApi billing() {
        if (!machine.isEnrolled(session)) {
            return PotOptions.billingOf(session);
        }
        try {
            return machine.billing();
        } catch (StateMeshException e) {
            if (!session.context().isLoggedIn()) {
                throw e;
            }
            return PotOptions.billingOf(session);
        }
    }

    private SigningKey key() {
        return key.read(session, machine.operatorKey());
    }

    private Report report(ZonePot pot, Address payee) {
        Claims claims = new Claims(pot, leaves);
        automatic.apply(pot, payee, this::key);
        long paid = claim ? claims.claimEarnings(payee, this::key) : 0;
        if (paid > 0) {
            session.console().done("Paid " + Amounts.format(paid) + " to " + payee + ".");
        } else if (claim) {
            session.console().progress("Nothing is due to " + payee + ".");
        }
        Earnings earnings = claims.earnings(payee);
        Optional<JsonNode> ledger = ledger(pot, payee);
        if (ledger.isEmpty()) {
            return new Report(earnings.document(), earnings.text());
        }
        long withheld = ledger.get().path("withheldMicros").asLong();
        long credited = ledger.get().path("creditedMicros").asLong();
        return new Report(
                earnings.document().put("withheldMicros", withheld).put("creditedMicros", credited),
                earnings.text()
                        + (withheld == 0 ? "" : " · " + Amounts.format(withheld) + " withheld for failed challenges")
                        + (credited == 0 ? "" : " · " + Amounts.format(credited) + " credited for downtime"));
    }

    /** A claim needs only the leaves, so it succeeds even if the ledger cannot be read. */
    private Optional<JsonNode> ledger(ZonePot pot, Address payee) {
        try {
            return pot.ledger(payee);
        } catch (StateMeshException e) {
            session.console().progress("Withheld and credited amounts are not shown. " + e.sentence());
            return Optional.empty();
        }
    }
}
