// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.statemesh.lachesis.Claim;
import net.statemesh.validator.event.EventCodec;
import net.statemesh.validator.event.SignedEvent;
import net.statemesh.validator.event.Signer;
import org.junit.jupiter.api.Test;

/** Staking relies on the consensus to confirm the events of a validator with weight 1, which is how new and suspended ones gain weight. */
class SuspendedValidatorTest {
    private final TestCluster cluster = new TestCluster(4, Protocol.V2);

    private int weight(long validator) {
        return cluster.nodes.getFirst().core.epoch().validator(validator).weight();
    }

    @Test
    void validatorThatStartsLateRegainsItsWeightWithoutATransaction() {
        cluster.nodes.subList(0, 3).forEach(TestCluster.Node::start);
        cluster.runUntil(() -> weight(4) == 1);

        cluster.nodes.getLast().start();
        cluster.runUntil(() -> weight(4) > 1);
        assertThat(weight(4)).isLessThan(weight(1) / 3);
        cluster.runUntil(() -> weight(4) == weight(1));

        cluster.nodes.getFirst().isRunning = false;
        cluster.assertContinue(cluster.nodes.subList(1, 4));
    }

    @Test
    void doubleSignerThatEndsAnEpochEarlyTakesNoWeightFromASlowValidator() {
        TestCluster seven = new TestCluster(7, Protocol.V2);
        seven.nodes.subList(0, 5).forEach(TestCluster.Node::start);
        ChainCore core = seven.nodes.getFirst().core;
        for (int i = 0; i < 5; i++) {
            SignedEvent fork = EventCodec.sign(
                    Protocol.V2,
                    new Claim(1, 1, 7, 1, List.of(), 1),
                    core.epoch().anchor(),
                    seven.now + i % 2,
                    List.of(),
                    Signer.of(seven.chain.keys.getLast()));
            seven.nodes.get(i).core.receive(6, new Message.Events(List.of(fork)), seven.now);
        }

        seven.runUntil(() -> core.epoch().number() == 2);

        assertThat(core.epoch().validator(7)).isNull();
        assertThat(core.epoch().validator(6).weight())
                .isEqualTo(core.epoch().validator(1).weight());
    }
}
