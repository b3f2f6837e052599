// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge;

import static net.statemesh.bridge.route.Direction.DEPOSIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.ArrayList;
import java.util.List;
import net.statemesh.bridge.attest.Attester;
import net.statemesh.bridge.relay.Delivery;
import net.statemesh.bridge.route.Attestation;
import net.statemesh.bridge.route.TransferId;
import net.statemesh.evm.type.Bytes;
import net.statemesh.payments.evm.MemoryChain;
import net.statemesh.payments.evm.Rpc;
import net.statemesh.payments.evm.Transactor;
import org.junit.jupiter.api.Test;

/** The KelpDAO incident: all sources of two attesters are poisoned, and so is one source of each other attester. */
class KelpDaoTest {
    private final World world = new World();

    @Test
    void attestersDoNotFailOverFromAFloodedSource() {
        assertNothingIsMinted((_, _) -> MemoryChain.error("timeout", Bytes.EMPTY), "timeout");
    }

    @Test
    void attestersHaltWhenTheirSourcesDisagree() {
        assertNothingIsMinted(world.foreign, "sources disagree");
    }

    private void assertNothingIsMinted(Rpc honest, String reason) {
        world.deposit(1);
        World fake = new World();
        fake.deposit(700);
        Rpc poisoned = fake.foreign;
        List<Attestation> signed = new ArrayList<>();
        List<Throwable> failures = new ArrayList<>();
        for (int i = 0; i < World.KEYS.size(); i++) {
            Attester attester = World.attester(
                    i, DEPOSIT, new MemoryStore(), i >= 4 ? honest : poisoned, i == 2 || i == 3 ? honest : poisoned);
            failures.add(catchThrowable(() -> {
                attester.catchUp();
                attester.attestation(0).ifPresent(signed::add);
            }));
        }

        Delivery.State state = new Delivery(world.bridge, (_, isEnough) -> {
                    for (Attestation each : signed) {
                        if (isEnough.test(each)) {
                            return;
                        }
                    }
                })
                .inspect(new TransferId(DEPOSIT, 0));
        state.call().ifPresent(Transactor.shared(world.bridge.home(), World.USER)::send);

        assertThat(world.minted()).as("minted").isZero();
        assertThat(state.reason()).contains("2 of 4 signatures");
        assertThat(failures.subList(2, 6))
                .allSatisfy(failure -> assertThat(failure).hasMessageContaining(reason));
    }
}
