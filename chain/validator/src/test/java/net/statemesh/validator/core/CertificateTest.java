// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import net.statemesh.evm.crypto.SignatureRecovery;
import net.statemesh.ledger.Ledger;
import net.statemesh.validator.core.TestCluster.Node;
import net.statemesh.validator.genesis.DevNetwork;
import org.junit.jupiter.api.Test;

class CertificateTest {
    private static Certificate certificate(Node node, long block) {
        return Certificate.of(node.store, DevNetwork.CHAIN_ID, block);
    }

    @Test
    void followerCollectsAQuorumForTheEndOfAnEpoch() {
        TestCluster cluster = new TestCluster(4, Protocol.V2).startAll();
        cluster.nodes.getLast().isRunning = false;
        Node follower = cluster.follower();
        cluster.runUntil(() -> follower.epoch() == 2);
        long end = follower.core.epoch().anchorBlock();
        cluster.run(2_000);
        Certificate certificate = certificate(follower, end);

        assertThat(certificate.next().validators())
                .isEqualTo(follower.core.epoch().validators())
                .isNotEqualTo(certificate.epoch().validators());
        assertThat(certificate.signatures())
                .containsOnlyKeys(1L, 2L, 3L)
                .allSatisfy((id, signature) -> assertThat(SignatureRecovery.fastest()
                                .recover(certificate.digest(), signature.yParity(), signature.r(), signature.s()))
                        .contains(cluster.chain.keys.get(id.intValue() - 1).address()));
    }

    @Test
    void signatureOfAnotherKeyDoesNotCompleteAQuorum() {
        TestCluster cluster = new TestCluster(2, Protocol.V2).startAll();
        Node node = cluster.nodes.getFirst();
        cluster.run(100);
        node.isIsolated = true;
        node.core.certify(1);
        cluster.run(1_000);
        node.core.receive(
                1,
                new Message.Signatures(
                        1, Map.of(2L, TestChain.CLIENT.sign(certificate(node, 1).digest()))),
                cluster.now);
        assertThat(certificate(node, 1).signatures()).isEmpty();

        node.isIsolated = false;
        cluster.run(2_000);
        assertThat(certificate(node, 1).signatures()).containsOnlyKeys(1L, 2L);
    }

    @Test
    void recordsOfAPrunedChainStopGrowing() {
        TestCluster cluster = new TestCluster(1, Protocol.V2);
        cluster.chain.housekeeping = new Housekeeping(8, 2, 8);
        Node node = cluster.nodes.getFirst().start();
        cluster.run(750_000);

        assertThat(ChainRecords.oldestEpoch(node.store)).isGreaterThan(2);
        assertThat(Certificate.removing(node.store, 0, Ledger.oldestBlock(node.store))
                        .isEmpty())
                .isTrue();
        assertThat(node.signed).hasSizeLessThan(300);
        cluster.assertContinue(List.of(node.start()));
    }
}
