// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.route;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import net.statemesh.bridge.BridgeErrors;
import net.statemesh.contracts.Abi;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.Token;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Contract;
import net.statemesh.payments.evm.Transactor;
import net.statemesh.payments.evm.TypedData;

/** Deploys a route. Addresses follow from the arguments, so running it again finishes an interrupted deployment. */
public record Deployment(Transactor home, Transactor foreign, Address token, Policy policy, Consumer<String> progress) {
    private static final String ARGUMENTS = "(address,uint256," + Policy.TYPE + ",address)";

    /** Also deploys a stablecoin without any supply, and its {@code PaymentsV2}. A deployment that an earlier release has begun keeps its contract. */
    public Route withCurrentPayments(String symbol) {
        return withStablecoin(symbol, coin -> PaymentsContract.deployFor(home, coin));
    }

    /** Like {@link #withCurrentPayments}, but with the first version of the contract. */
    public Route withNewStablecoin(String symbol) {
        return withStablecoin(symbol, coin -> home.deploy(PaymentsContract.creation(coin), Word.ZERO));
    }

    private Route withStablecoin(String symbol, UnaryOperator<Address> paymentsOfCoin) {
        Address vault = vault(Abi.hash(symbol));
        progress.accept("Deploying " + symbol + " and Payments.");
        Word salt = TypedData.hash(Word.of(foreign.chain().id()), vault.toWord());
        Address coin = home.deploy(Token.creation("Bridged " + symbol, symbol, home.address(), 0), salt);
        return connect(vault, paymentsOfCoin.apply(coin));
    }

    /** Uses the stablecoin of an existing {@code Payments}, whose installer must be the home account. */
    public Route forPayments(Address payments) {
        Contract coin = coin(payments);
        Address installer = coin.view("installer").asAddress();
        if (!installer.equals(home.address())) {
            throw PaymentErrors.error(
                    BridgeErrors.BAD_ROUTE, "Only " + installer + " can give this stablecoin a bridge.", "--key FILE");
        }
        Address existing = coin.view("bridge").asAddress();
        Address vault = Transactor.addressOf(vaultCreation(), payments.toWord());
        if (!List.of(Address.ZERO, Transactor.addressOf(minterCreation(payments), vault.toWord()))
                .contains(existing)) {
            throw PaymentErrors.error(
                    BridgeErrors.BAD_ROUTE,
                    "The stablecoin of " + payments + " already has the bridge " + existing
                            + ", which it cannot change.",
                    "deploy a new stablecoin with --symbol");
        }
        return connect(vault(payments.toWord()), payments);
    }

    private Address vault(Word salt) {
        long chainId = foreign.chain().id();
        if (chainId == home.chain().id()) {
            throw PaymentErrors.error(
                    BridgeErrors.BAD_ROUTE, "Both nodes serve chain " + chainId + ", but a bridge needs two chains.");
        }
        if (!foreign.chain().hasCode(token)) {
            throw PaymentErrors.error(BridgeErrors.BAD_ROUTE, "Chain " + chainId + " has no token at " + token + ".");
        }
        progress.accept("Deploying the vault on chain " + chainId + ".");
        return foreign.deploy(vaultCreation(), salt);
    }

    /** The vault is connected last, because it accepts deposits from then on. */
    private Route connect(Address vault, Address payments) {
        progress.accept("Deploying the minter and connecting the contracts.");
        Address minter = home.deploy(minterCreation(payments), vault.toWord());
        Contract coin = coin(payments);
        Route route = new Route(
                Route.VERSION,
                new Route.End(home.chain().id(), minter, coin.address()),
                new Route.End(foreign.chain().id(), vault, token),
                payments,
                policy);
        Bridge bridge = new Bridge(route, home.chain(), foreign.chain());
        setOnce(home, coin, "bridge", "setBridge", minter);
        setOnce(home, bridge.minter().contract(), "remote", "connect", vault);
        setOnce(foreign, bridge.vault().contract(), "remote", "connect", minter);
        return bridge.verified().route();
    }

    private Call vaultCreation() {
        return Gateway.VAULT.creation(ARGUMENTS, foreign.address(), home.chain().id(), policy.struct(), token);
    }

    private Call minterCreation(Address payments) {
        return Gateway.MINTER.creation(
                ARGUMENTS, home.address(), foreign.chain().id(), policy.struct(), payments);
    }

    private Contract coin(Address payments) {
        return new Token(
                        home.chain(),
                        new Contract(home.chain(), payments, PaymentsContract.ARTIFACT)
                                .view("token")
                                .asAddress())
                .contract();
    }

    private static void setOnce(Transactor installer, Contract contract, String getter, String setter, Address value) {
        if (!contract.view(getter).asAddress().equals(value)) {
            installer.send(contract.call(setter, value));
        }
    }
}
