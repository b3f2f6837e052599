// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.bridge;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.OptionalLong;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.Amounts;
import net.statemesh.bridge.BridgeErrors;
import net.statemesh.bridge.relay.HttpAttesters;
import net.statemesh.bridge.route.Direction;
import net.statemesh.bridge.route.Route;
import net.statemesh.bridge.route.Sending;
import net.statemesh.cli.Session;
import net.statemesh.cli.wallet.Depositor;
import net.statemesh.cli.wallet.PotOptions;
import net.statemesh.cli.wallet.ZonePot;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.Pot;
import picocli.CommandLine.Option;

/** {@code bridge deposit}. */
final class BridgeDeposit extends TransferCommand {
    private static final String NEEDS_LIMIT =
            "The deposit pays for nothing until the recipient has a limit: statemesh wallet limit AMOUNT";

    @Option(
            names = "--billing",
            description = "Credit the recipient's billing balance in the current zone instead of the wallet.")
    private boolean toBilling;

    /** A minter is tied to one contract for good, so the tokens reach any other pot through the wallet. */
    private boolean goesThroughWallet;

    private boolean setsLimit;

    BridgeDeposit(Session session) {
        super(session, Direction.DEPOSIT);
    }

    @Override
    JsonNode send(Sending sending, HttpAttesters attesters, Address recipient, long micros) {
        return sending.deposit(recipient, micros, toBilling ? zone(sending, recipient, micros) : Word.ZERO);
    }

    /** The limit follows from the amount, so it is set only when that amount has been accepted. */
    @Override
    void sent(Sending sending, long micros) {
        if (!setsLimit) {
            return;
        }
        try (ZonePot zone = new PotOptions().open(session, sending.bridge().home())) {
            Depositor depositor = new Depositor(session, zone, sending.sender());
            depositor.setFirstLimit(micros);
            depositor.showLimit();
        } catch (StateMeshException e) {
            session.console().progress("Warning: " + e.sentence() + " " + NEEDS_LIMIT);
        }
    }

    @Override
    void arrived(Sending sending, long micros) {
        if (goesThroughWallet) {
            try (ZonePot zone = new PotOptions().open(session, sending.bridge().home())) {
                Depositor depositor = new Depositor(session, zone, sending.sender());
                depositor.deposit(micros, OptionalLong.empty());
                session.console().done("Deposited " + Amounts.format(micros) + " into the zone's pot.");
                depositor.showLimit();
            }
        }
    }

    /** Returns the pot that the minter is to credit, or zero for the wallet. */
    private Word zone(Sending sending, Address recipient, long micros) {
        Route route = sending.bridge().route();
        boolean isOwn = recipient.equals(sending.sender().address());
        try (ZonePot zone = new PotOptions().open(session, sending.bridge().home())) {
            Pot pot = zone.payments().pot();
            if (!pot.token().equals(route.home().token())) {
                throw PaymentErrors.error(
                        BridgeErrors.REJECTED,
                        "Nothing was sent, because the zone bills in another stablecoin than this route carries.",
                        "use the route of the token " + pot.token());
            }
            zone.beforeDeposit(session);
            if (pot.payments().equals(route.payments())) {
                setsLimit = isOwn;
                if (!isOwn) {
                    session.console().progress(NEEDS_LIMIT);
                }
                return pot.zone();
            }
            if (!isOwn || !waits()) {
                throw PaymentErrors.error(
                        BridgeErrors.REJECTED,
                        "Nothing was sent, because this route reaches the zone's pot only through your own wallet.",
                        "leave out --to and --wait-minutes 0, or leave out --billing");
            }
            session.console()
                    .progress(
                            "This route pays your wallet, and this command then deposits the tokens. If you stop it, run: statemesh wallet deposit "
                                    + Amounts.decimal(micros));
            goesThroughWallet = true;
            return Word.ZERO;
        }
    }
}
