// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge;

import static net.statemesh.bridge.World.GUARDIAN;
import static net.statemesh.bridge.World.ROUTE;
import static net.statemesh.bridge.World.USER;
import static net.statemesh.bridge.route.Direction.DEPOSIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import net.statemesh.bridge.attest.Watcher;
import net.statemesh.bridge.route.Bridge;
import net.statemesh.bridge.route.Decision;
import net.statemesh.bridge.route.Direction;
import net.statemesh.bridge.route.Gateway;
import net.statemesh.bridge.route.Policy;
import net.statemesh.bridge.route.Quorum;
import net.statemesh.bridge.route.Route;
import net.statemesh.bridge.route.Transfer;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.MemoryChain;
import net.statemesh.payments.evm.Transactor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A thief holds four attester keys. */
class WatcherTest {
    private static final Address THIEF = Address.of(Word.of(0xbad));

    private final World world = new World();
    private final Bridge bridge = world.bridge;
    private final Watcher watcher = World.watcher(bridge);

    @Test
    void totalsRevealAMintFromLongBeforeTheWatcherStarted() {
        forge(DEPOSIT, 9, 5);
        IntStream.range(0, 20).forEach(_ -> world.advance(1));
        watcher.check();
        world.advance(15);
        assertPauses("has paid 5");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"redirected,0,500", "smaller than what is in flight,9,5", "large and delayed,9,900", "empty,1,0"})
    void aForgeryThatTheTotalsHideIsFound(String kind, long id, long micros) {
        world.deposit(500);
        forge(DEPOSIT, id, micros);
        watcher.check();
        world.advance(15);
        assertPauses("forged deposit");
    }

    @Test
    void aForgeryInAReplacedBlockIsFound() {
        world.foreign.finalizeHead();
        watcher.check();
        IntStream.range(0, 40).forEach(_ -> world.advance(1));
        watcher.check();
        world.foreign.reorganize();
        forge(Direction.WITHDRAWAL, 0, 900);
        world.advance(15);
        assertPauses("forged withdrawal");
    }

    @Test
    void aLaggingLogIndexHidesNoForgery() {
        forge(DEPOSIT, 0, 900);
        world.advance(15);
        AtomicBoolean lagging = new AtomicBoolean(true);
        Chain home = new Chain((method, params) -> method.equals("eth_getLogs") && lagging.getAndSet(false)
                ? Json.tree(Map.of("result", List.of()))
                : world.home.exchange(method, params));
        Watcher late = World.watcher(new Bridge(ROUTE, home, bridge.foreign()));
        late.check();
        assertThatThrownBy(late::check).hasMessageContaining("forged deposit");
    }

    @Test
    void theBridgeCanResumeAfterARotation() {
        forge(DEPOSIT, 0, 900);
        world.advance(15);
        assertPauses("forged deposit");

        Policy next =
                new Policy(World.POLICY.attesters().subList(0, 5), 4, World.POLICY.guardians(), World.POLICY.limits());
        Bridge rotated = new Bridge(
                new Route(ROUTE.version(), ROUTE.home(), ROUTE.foreign(), ROUTE.payments(), next),
                bridge.home(),
                bridge.foreign());
        for (Decision decision : List.of(Decision.RECONFIGURE, Decision.RESUME)) {
            decision.execute(
                    rotated,
                    GUARDIAN,
                    World.KEYS.stream()
                            .limit(4)
                            .map(key -> decision.approve(rotated, key))
                            .toList());
        }
        watcher.check();
        assertThat(bridge.ends()).noneMatch(gateway -> gateway.status().paused());
    }

    @Test
    void nothingIsSentUnderAnIdThatAForgeryHasUsed() {
        forge(DEPOSIT, 0, 0);
        assertThatThrownBy(() -> world.sending.deposit(USER.address(), 5, Word.ZERO))
                .hasMessageContaining("already paid deposit-0");
    }

    @Test
    void aLaggingNodeIsToleratedButNotADrainedVault() {
        Watcher lagging = World.watcher(new Bridge(ROUTE, bridge.home(), new Chain(new MemoryChain(world.foreign))));
        world.deposit(5);
        world.relay(DEPOSIT);
        lagging.check();
        world.advance(600);
        lagging.check();
        world.advance(301);
        assertThatThrownBy(lagging::check).hasMessageContaining("no block of chain 1");
        assertThat(bridge.minter().status().paused()).isFalse();
        watcher.check();
        world.callToken("seize", ROUTE.foreign().gateway(), 1);
        assertPauses("The bridge is paused");
    }

    @Test
    void aDrainedVaultIsPausedWhileTheOtherChainIsDown() {
        world.deposit(5);
        world.callToken("seize", ROUTE.foreign().gateway(), 1);
        Chain down = new Chain((_, _) -> MemoryChain.error("timeout", Bytes.EMPTY));
        assertThatThrownBy(World.watcher(new Bridge(ROUTE, down, bridge.foreign()))::check)
                .hasMessageContaining("Chain 7 is not paused");
        assertThat(bridge.vault().status().paused()).isTrue();
    }

    private void forge(Direction direction, long id, long micros) {
        Transfer forged = new Transfer(id, THIEF, micros, Word.ZERO);
        Quorum quorum = new Quorum(ROUTE.digest(direction, forged), _ -> true);
        IntStream.range(0, 4)
                .forEach(i -> quorum.add(World.sign(i, direction, forged).signature()));
        Gateway target = bridge.target(direction);
        Transactor.shared(target.chain(), USER).send(target.complete(forged, quorum.packed(4)));
    }

    private void assertPauses(String reason) {
        assertThatThrownBy(watcher::check).hasMessageContaining(reason);
        assertThat(bridge.ends()).allMatch(gateway -> gateway.status().paused());
    }
}
