// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import java.time.Duration;
import java.util.Optional;
import net.statemesh.cli.Session;
import net.statemesh.cli.chain.AccountKey;
import net.statemesh.cli.chain.ChainOption;
import net.statemesh.cli.chain.ResultCommand;
import net.statemesh.contracts.Abi;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.PoolContract;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.contract.Terms;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.Transactor;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code settlement migrate}. The billing service finds the new pot by itself, because its ID follows from that of the old one. */
final class Migrate extends ResultCommand {
    private static final Duration MAX_DISPUTE_WINDOW = Duration.ofMinutes(OpenPot.MAX_DISPUTE_MINUTES);

    @Parameters(
            arity = "0..1",
            paramLabel = "ZONE",
            description = "The name under which the pot was opened (default: the current zone's).")
    private @Nullable String zone;

    @Mixin
    private final ChainOption chain = new ChainOption();

    @Mixin
    private final PotOptions options = new PotOptions();

    @Mixin
    private final AccountKey key = new AccountKey();

    Migrate(Session session) {
        super(session);
    }

    @Override
    public Integer call() {
        // The billing service does not forward transactions as large as a deployment.
        Chain node = new Chain(chain.client(session)::exchange);
        try (ZonePot current = options.open(session, node)) {
            Pot next = current.payments().pot().successor();
            if (new PaymentsContract(node, next).exists()) {
                session.console().progress("Nothing was changed, because the zone already has a second-version pot.");
            } else {
                open(current, Transactor.shared(node, key.read(session)));
                session.console()
                        .progress(
                                "The new pot is open. Each wallet moves its balance there with: statemesh wallet move");
            }
            return report(Json.tree(next), next.toJson());
        }
    }

    private void open(ZonePot current, Transactor owner) {
        Pot pot = current.payments().pot();
        PaymentsContract.State state = current.payments().state();
        if (!owner.address().equals(state.owner())) {
            throw PaymentErrors.error(
                    PaymentErrors.INVALID,
                    "The pot's owner is " + state.owner() + ", but the key is that of " + owner.address() + ".",
                    "pass the owner's key with --key FILE");
        }
        String name = Optional.ofNullable(zone)
                .or(() -> current.billing()
                        .map(api -> api.get("/v1/zone").path("zone").asText()))
                .orElse("");
        if (!Abi.digest("(address,string)", owner.address(), name).equals(pot.zone())) {
            throw PaymentErrors.error(
                    PaymentErrors.INVALID,
                    "The pot was not opened under the name '" + name + "'.",
                    "pass the name that you gave to 'settlement open' as ZONE");
        }
        Terms terms = state.terms();
        PaymentsContract.open(
                owner,
                PoolContract.deploy(owner, pot.token()),
                name,
                state.settler(),
                0,
                new Terms(
                        terms.arbiter(),
                        Math.min(terms.disputeSeconds(), MAX_DISPUTE_WINDOW.toSeconds()),
                        0,
                        terms.bondMicros()));
    }
}
