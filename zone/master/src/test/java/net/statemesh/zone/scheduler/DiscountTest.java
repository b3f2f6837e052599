// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.node.Seat;
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.price.HoldbackTerms;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.Prices;
import org.junit.jupiter.api.Test;

class DiscountTest {
    private static final PriceList PRICES = new PriceList(
            Prices.DEFAULT,
            0,
            60,
            Map.of(TrustTier.MEASURED, Prices.parse("cap", "cpu=0 memory=0")),
            HoldbackTerms.DEFAULT);

    @Test
    void aCheaperTierIsADiscountDownToTheFloor() {
        Node node = new NodeBuilder()
                .withNewMetadata()
                .addToLabels(TrustTier.LABEL, "measured")
                .endMetadata()
                .build();
        assertThat(Discount.of(node, PRICES)).isBetween(0.749, 0.751);
    }

    @Test
    void theCheaperOfTwoEqualNodesWins() {
        assertThat(choice("cpu=0.003", false)).contains("b");
    }

    @Test
    void anOfferAboveTheCapIsNoDiscount() {
        assertThat(choice("cpu=1", false)).contains("a");
    }

    @Test
    void evenAFreeNodeDoesNotGetEveryReplica() {
        assertThat(choice("cpu=0 memory=0", true)).contains("a");
    }

    private static Optional<String> choice(String offer, boolean hasReplica) {
        NodeLedger ledger = hasReplica
                ? Fixture.ledger(Fixture.node("b").with(Fixture.pod("first").of("web")))
                : Fixture.ledger();
        ledger.put(node("a", ""));
        ledger.put(node("b", offer));
        return Scheduler.decide(Fixture.pod("next").of("web").request(), ledger).node();
    }

    private static NodeFacts node(String name, String offer) {
        return NodeFacts.of(
                new NodeBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .addToAnnotations(Prices.ANNOTATION, offer)
                        .endMetadata()
                        .withNewStatus()
                        .withAllocatable(Map.of(
                                "cpu", new Quantity("64"), "memory", new Quantity("64Gi"), "pods", new Quantity("10")))
                        .addNewCondition()
                        .withType("Ready")
                        .withStatus("True")
                        .endCondition()
                        .endStatus()
                        .build(),
                Seat.WITHOUT_ELECTIONS,
                true,
                PRICES);
    }
}
