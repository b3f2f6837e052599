// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import static org.assertj.core.api.Assertions.assertThat;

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
}
