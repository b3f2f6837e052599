// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge;

import static net.statemesh.bridge.World.GUARDIAN;
import static net.statemesh.bridge.World.ROUTE;
import static net.statemesh.bridge.World.USER;
import static net.statemesh.bridge.route.Direction.DEPOSIT;
import static net.statemesh.bridge.route.Direction.WITHDRAWAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.LongStream;
import net.statemesh.bridge.relay.Delivery.Stage;
import net.statemesh.bridge.route.Bridge;
import net.statemesh.bridge.route.Deployment;
import net.statemesh.bridge.route.Direction;
import net.statemesh.bridge.route.Route;
import net.statemesh.bridge.route.Sending;
import net.statemesh.bridge.route.Transfer;
import net.statemesh.bridge.route.TransferId;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.contract.DevPayments;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.PoolContract;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.contract.Terms;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Transactor;
import org.junit.jupiter.api.Test;

class TransfersTest {
    private final World world = new World();
    private final Bridge bridge = world.bridge;

    @Test
    void deployingAgainSendsNothing() {
        Chain.Block before = bridge.home().block();
        assertThat(World.deploy(bridge.home(), bridge.foreign(), World.POLICY)).isEqualTo(ROUTE);
        assertThat(bridge.home().block()).isEqualTo(before);
    }

    @Test
    void everyWaitHasItsReasonAndHoldsUpNoOtherTransfer() {
        world.foreign.finalizeHead();
        LongStream.of(900, 800, 800, 5).forEach(world::deposit);
        assertThat(stage(DEPOSIT, 0)).isEqualTo(Stage.FINALITY);
        world.foreign.finalizeHead();
        world.relay(DEPOSIT);
        assertThat(LongStream.range(0, 5).mapToObj(id -> stage(DEPOSIT, id)))
                .containsExactly(Stage.DELAYED, Stage.COMPLETE, Stage.CAPPED, Stage.COMPLETE, Stage.UNKNOWN);
    }

    @Test
    void anAccountFindsItsOwnTransfers() {
        LongStream.of(100, 5).forEach(world::deposit);
        long head = bridge.foreign().block().number();

        assertThat(bridge.vault().sentBy(USER.address(), 0, head))
                .extracting(Transfer::amountMicros)
                .containsExactly(100L, 5L);
        assertThat(bridge.vault().sentBy(GUARDIAN.address(), 0, head)).isEmpty();
    }

    @Test
    void aBlacklistedRecipientIsRefusedOrKeepsItsClaim() {
        world.deposit(100);
        world.relay(DEPOSIT);
        Transactor.shared(bridge.home(), GUARDIAN).send(world.sending.withdrawal(GUARDIAN.address(), 40, Word.ZERO));
        world.callToken("configure", 0, GUARDIAN.address());
        assertThatThrownBy(() -> world.sending.withdrawal(GUARDIAN.address(), 1, Word.ONE))
                .hasMessageContaining("blacklist");
        assertThat(stage(WITHDRAWAL, 0)).isEqualTo(Stage.BLOCKED);
        world.callToken("configure", 0, Address.ZERO);
        world.relay(WITHDRAWAL);
        assertThat(World.micros(bridge.vault().token().balance(GUARDIAN.address())))
                .isEqualTo(40);
    }

    @Test
    void aRouteOfTheFirstVersionPaysOnlyWallets() {
        Route first = deployment().withNewStablecoin("OLD");
        Transactor owner = Transactor.shared(bridge.home(), USER);
        Pot pot = PaymentsContract.open(
                owner, first.payments(), "old", USER.address(), 1, new Terms(GUARDIAN.address(), 600, 86_400, 1));

        assertThatThrownBy(() -> sending(first).deposit(USER.address(), 5, pot.zone()))
                .hasMessageContaining("can take all deposits");
        sending(first).deposit(USER.address(), 7, Word.ZERO);

        assertThat(World.micros(bridge.vault().token().balance(first.foreign().gateway())))
                .isEqualTo(7);
    }

    @Test
    void aRouteWhoseMinterPaysIntoUnknownCodeGetsNothing() {
        Transactor owner = Transactor.shared(bridge.home(), USER);
        Address coin = DevPayments.deployToken(owner);
        Route unknown = deployment().forPayments(owner.deploy(PaymentsContract.creation(coin), Word.ONE));
        Route disguised = new Route(
                unknown.version(), unknown.home(), unknown.foreign(), PoolContract.addressFor(coin), unknown.policy());

        assertThatThrownBy(() -> sending(unknown).deposit(USER.address(), 5, Word.ZERO))
                .hasMessageContaining("is not known");
        assertThatThrownBy(() -> sending(disguised).deposit(USER.address(), 5, Word.ZERO))
                .hasMessageContaining("is not known");
    }

    private Deployment deployment() {
        return new Deployment(
                Transactor.shared(bridge.home(), USER),
                Transactor.shared(bridge.foreign(), USER),
                ROUTE.foreign().token(),
                ROUTE.policy(),
                _ -> {});
    }

    private Sending sending(Route route) {
        return new Sending(new Bridge(route, bridge.home(), bridge.foreign()), USER);
    }

    @Test
    void aDepositForAMissingPotIsRefusedOrGoesToTheWallet() {
        assertThatThrownBy(() -> world.sending.deposit(USER.address(), 5, Word.ONE))
                .hasMessageContaining("does not exist");
        World.send(bridge.vault().contract(), "deposit", ROUTE.home().chainId(), USER.address(), 5, Word.ONE);
        world.relay(DEPOSIT);
        assertThat(bridge.minter().token().balance(USER.address())).isEqualTo(5);
    }

    @Test
    void aSmallerAllowanceIsResetFirstAndAFeeIsRefused() {
        world.callToken("approve", ROUTE.foreign().gateway(), 0);
        world.callToken("approve", ROUTE.foreign().gateway(), 1);
        world.sending.deposit(USER.address(), 5, Word.ZERO);
        world.callToken("configure", 1, Address.ZERO);
        assertThatThrownBy(() -> world.sending.deposit(USER.address(), 5, Word.ZERO))
                .hasMessageContaining("TransferShort");
        assertThat(bridge.vault().status().sentMicros()).isEqualTo(5);
    }

    @Test
    void aSecondBridgeForAStablecoinIsRefusedBeforeGasIsSpent() {
        Chain.Block before = bridge.foreign().block();
        Deployment second = new Deployment(
                Transactor.shared(bridge.home(), USER),
                Transactor.shared(bridge.foreign(), USER),
                ROUTE.foreign().token(),
                World.POLICY,
                _ -> {});
        assertThatThrownBy(() -> second.forPayments(ROUTE.payments())).hasMessageContaining("already has the bridge");
        assertThat(bridge.foreign().block()).isEqualTo(before);
    }

    private Stage stage(Direction direction, long number) {
        return world.delivery().inspect(new TransferId(direction, number)).stage();
    }
}
