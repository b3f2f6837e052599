// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import net.statemesh.lachesis.Claim;
import net.statemesh.lachesis.EventId;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.store.Table;
import net.statemesh.validator.core.TestCluster.Node;
import net.statemesh.validator.event.EventCodec;
import net.statemesh.validator.event.SignedEvent;
import net.statemesh.validator.event.Signer;
import org.junit.jupiter.api.Test;

class EventQuotaTest {
    private static final long PEER = 1;

    private Node node;

    /** Sends a chain of events that no other validator takes part in, and returns how many were accepted. */
    private int flood(int version, int events, List<SignedTransaction> payload) {
        TestCluster cluster = new TestCluster(20, version);
        node = cluster.nodes.getFirst().start();
        List<EventId> parents = List.of();
        for (int seq = 1; seq <= events; seq++) {
            SignedEvent event = EventCodec.sign(
                    version,
                    new Claim(1, seq, 2, seq, parents, 1),
                    node.core.epoch().anchor(),
                    cluster.now,
                    payload,
                    Signer.of(cluster.chain.keys.get(1)));
            node.core.receive(PEER, new Message.Events(List.of(event)), cluster.now);
            if (node.store.get(Table.EVENTS, event.id().bytes()) == null) {
                return seq - 1;
            }
            parents = List.of(event.id());
        }
        return events;
    }

    @Test
    void validatorCannotRunFarAheadOfTheOthers() {
        assertThat(flood(Protocol.V2, 600, List.of())).isBetween(EventQuota.FREE_EVENTS, 550);
        assertThat(node.core.disagreement()).contains("exceeds the quota of validator 2");
        assertThat(node.penalized).containsExactly(PEER);
    }

    @Test
    void payloadIsLimitedByWeightFromVersion2On() throws Exception {
        SignedTransaction payment = TestChain.payment(0, 1);
        List<SignedTransaction> payload =
                Collections.nCopies(200_000 / (Integer.BYTES + payment.encoded().size()), payment);

        // A twentieth of the weight can save a twentieth of 16 MiB.
        assertThat(flood(Protocol.V2, 6, payload)).isEqualTo(4);
        assertThat(flood(Protocol.V1, 6, payload)).isEqualTo(6);
    }
}
