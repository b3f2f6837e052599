// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.route;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.bridge.BridgeErrors;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.TypedData;
import net.statemesh.payments.evm.UnsignedCall;

/**
 * Builds the calls that start a transfer. It first checks both chains, because the source contract cannot see whether
 * the target will pay.
 */
public record TransferCalls(Bridge bridge, Address sender) {
    /** The calls that lock tokens in the vault, in their order: any approvals, and then the deposit. */
    public List<Call> deposit(Address recipient, long micros, Word zone) {
        Gateway vault = bridge.vault();
        BigInteger units = units(micros);
        check(Direction.DEPOSIT, recipient, micros, units);
        checkPayments(zone, micros);
        List<Call> calls =
                new ArrayList<>(vault.token().approvals(sender, vault.end().gateway(), units));
        calls.add(vault.contract().call("deposit", bridge.route().home().chainId(), recipient, micros, zone));
        return calls;
    }

    /** The minter offers every deposit to its payments contract, even one that is meant for a wallet. */
    private void checkPayments(Word zone, long micros) {
        Route.End home = bridge.route().home();
        Pot pot = new Pot(
                home.chainId(), bridge.minter().contract().view("payments").asAddress(), home.token(), zone);
        if (zone.isZero()) {
            pot.requireKnownCode();
            return;
        }
        pot.requireSafeForDeposits();
        if (!new PaymentsContract(bridge.home(), pot).view("accepts", micros).asBoolean()) {
            throw rejected("the zone's pot is closed or does not exist");
        }
    }

    /** A call that burns tokens. Any account can send it once it is signed, and it works once for each salt. */
    public UnsignedCall withdrawal(Address recipient, long micros, Word salt, long deadline) {
        Gateway minter = bridge.minter();
        check(Direction.WITHDRAWAL, recipient, micros, BigInteger.valueOf(micros));
        Gateway.Status status = minter.status();
        if (micros > status.receivedMicros() - status.sentMicros()) {
            throw rejected("the vault backs only " + dollars(status.receivedMicros() - status.sentMicros()));
        }
        if (!vaultCanPay(recipient, micros)) {
            throw rejected("the token does not let the vault pay " + recipient
                    + "; it may be paused, or have one of them on its blacklist");
        }
        Word nonce = TypedData.hash(Word.of(bridge.route().foreign().chainId()), recipient.toWord(), salt);
        return new UnsignedCall(
                minter.token().authorization(sender, minter.end().gateway(), micros, deadline, nonce),
                signed -> minter.contract()
                        .call(
                                "withdrawWithAuthorization",
                                sender,
                                recipient,
                                micros,
                                deadline,
                                salt,
                                signed.v(),
                                signed.r(),
                                signed.s()));
    }

    private boolean vaultCanPay(Address recipient, long micros) {
        try {
            Bytes output = bridge.foreign()
                    .simulate(
                            bridge.route().foreign().gateway(),
                            bridge.vault().token().contract().call("transfer", recipient, units(micros)));
            return output.isEmpty() || new BigInteger(1, output.shared()).equals(BigInteger.ONE);
        } catch (StateMeshException e) {
            if (!e.code().equals(PaymentErrors.REVERTED)) {
                throw e;
            }
            return false;
        }
    }

    private void check(Direction direction, Address recipient, long micros, BigInteger units) {
        Route route = bridge.verified().route();
        for (Gateway gateway : bridge.ends()) {
            Gateway.Status status = gateway.status();
            if (status.paused() || !status.backed()) {
                throw rejected("the bridge is " + (status.paused() ? "paused" : "not fully backed") + " on chain "
                        + gateway.end().chainId());
            }
            if (!status.policyHash().equals(route.policy().hash())) {
                throw rejected("the attesters or limits in the route file are not those on chain "
                        + gateway.end().chainId());
            }
            if (List.of(Address.ZERO, gateway.end().gateway(), gateway.end().token(), route.payments())
                    .contains(recipient)) {
                throw rejected("tokens that are sent to " + recipient + " are lost");
            }
        }
        Policy.Limits limits = route.policy().limits();
        if (micros < limits.minimumMicros() || micros > limits.perTransferMicros()) {
            throw rejected("the amount is " + dollars(micros) + " and must be from " + dollars(limits.minimumMicros())
                    + " to " + dollars(limits.perTransferMicros()));
        }
        Gateway source = bridge.source(direction);
        long id = source.sentCount();
        if (bridge.target(direction).nextIncomplete(id) != id && source.sentCount() == id) {
            throw rejected(
                    "chain " + route.target(direction).chainId() + " has already paid " + new TransferId(direction, id)
                            + ", which would be this transfer's ID; either your node lags or that payment was forged");
        }
        if (source.token().balance(sender).compareTo(units) < 0) {
            throw rejected(sender + " holds less than " + dollars(micros) + " on chain "
                    + source.end().chainId());
        }
    }

    private BigInteger units(long micros) {
        return BigInteger.valueOf(micros)
                .multiply(bridge.vault().contract().view("scale").asWord().toBigInteger());
    }

    private static String dollars(long micros) {
        return "$" + BigDecimal.valueOf(micros, 6).stripTrailingZeros().toPlainString();
    }

    private static StateMeshException rejected(String reason) {
        return PaymentErrors.error(
                BridgeErrors.REJECTED, "Nothing was sent, because " + reason + ".", "statemesh bridge status");
    }
}
