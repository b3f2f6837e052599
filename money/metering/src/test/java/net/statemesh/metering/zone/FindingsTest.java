// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.zone;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.api.Annotations;
import net.statemesh.api.Labels;
import net.statemesh.api.node.NodeStanding;
import net.statemesh.api.node.NodeStanding.Capacity;
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.price.HoldbackTerms;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.Prices;
import net.statemesh.api.price.Reservation;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Word;
import net.statemesh.metering.evidence.Claim;
import net.statemesh.metering.evidence.Evidence;
import net.statemesh.metering.evidence.Finding;
import net.statemesh.metering.evidence.Finding.Kind;
import net.statemesh.metering.rating.Audit;
import net.statemesh.metering.rating.ChargeLine;
import net.statemesh.metering.rating.Rating;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FindingsTest {
    private static final SigningKey KEY = SigningKey.of(Word.of(3));
    private static final PriceList PRICES = new PriceList(
            Prices.DEFAULT,
            0,
            60,
            Map.of(TrustTier.MEASURED, Prices.parse("tier", "cpu=0.0018")),
            HoldbackTerms.DEFAULT);
    private static final Billable POD =
            new Billable("1", "shop", "web", "web-1", "open", new Reservation(1000, 0, 0, 0), 0, Long.MAX_VALUE);

    private final ObservationRecorder master = new ObservationRecorder(100);
    private final Map<String, MeteredNode> nodes = new HashMap<>(Map.of("other", node("invited")));
    private final List<Evidence> evidence = new ArrayList<>();
    private long now = 100;

    @Test
    void aNodeEarnsItsTiersPriceOnlyWhileItServes() {
        run(20, "");
        run(30, "failing");
        evidence.add(Evidence.signed(KEY, 1, List.of(new Claim("1", 100, 150, 0, 0, 0))));

        assertThat(Rating.rate(0, 3600, 0, evidence))
                .isEqualTo(Audit.recompute(0, 3600, 0, evidence))
                .extracting(ChargeLine::chargeMicros)
                .containsExactly(10L);
        assertThat(findings().map(each -> each.kind() + " " + each.from() + " " + each.to()))
                .containsExactlyInAnyOrder("PASSING 100 120", "FAILING 120 150", "UNSERVED 120 150");
    }

    @ParameterizedTest
    @CsvSource({
        "'', dead, invited, 0, 30, 1",
        "'', dead, invited, 0, 9, 0",
        "drained, dead, invited, 0, 30, 0",
        "'', dead, invited dead, 0, 30, 0",
        "'', dead, invited, 20, 60, 0",
        "invited, invited dead, invited, 0, 30, 0"
    })
    void onlyANodesOwnUnannouncedFailureInterruptsItsPods(
            String before, String after, String other, int masterDownSeconds, int downSeconds, int interrupted) {
        run(20, before);
        nodes.put("other", node(other));
        now += masterDownSeconds;
        run(downSeconds, after);

        assertThat(findings().filter(each -> each.kind() == Kind.INTERRUPTED)).hasSize(interrupted);
    }

    @ParameterizedTest
    @CsvSource({
        "doubted, invited, DOUBTED",
        "doubted dead, invited, ABSENT",
        "doubted drained, invited, ABSENT",
        "doubted dead, invited dead, DOUBTED",
        "dead, invited, PASSING"
    })
    void aDoubtedNodeIsAbsentUnlessTheZoneIsDown(String state, String other, Kind found) {
        nodes.put("other", node(other));
        run(2, state);

        assertThat(findings().map(Finding::kind)).containsExactly(found);
    }

    private void run(int seconds, String state) {
        nodes.put("open", node(state));
        for (int second = 0; second < seconds; second++) {
            master.sample(++now, PRICES, nodes, Map.of(), Stream.of(POD));
        }
        master.flush(evidence::add);
    }

    private Stream<Finding> findings() {
        return evidence.stream().flatMap(batch -> Finding.in(batch).stream());
    }

    private static MeteredNode node(String state) {
        Capacity size = new Capacity(1000, 1, 1, 1);
        NodeStanding standing = new NodeStanding(
                size,
                state.contains("failing") ? "It is too small." : "",
                1,
                1,
                0,
                List.of(new NodeStanding.Result(0, !state.contains("doubted"), size, size, "")));
        return MeteredNode.of(new NodeBuilder()
                .withNewMetadata()
                .addToLabels(Labels.NODE_KEY, KEY.address().toString())
                .addToLabels(state.contains("invited") ? Map.of() : Map.of(TrustTier.LABEL, "measured"))
                .addToAnnotations(NodeStanding.ANNOTATION, standing.text())
                .addToAnnotations(Annotations.DRAINED_BY, "its operator")
                .endMetadata()
                .withNewSpec()
                .withUnschedulable(state.contains("drained"))
                .endSpec()
                .withNewStatus()
                .addNewCondition()
                .withType("Ready")
                .withStatus("True")
                .endCondition()
                .addNewCondition()
                .withType("Alive")
                .withStatus(state.contains("dead") ? "False" : "True")
                .endCondition()
                .endStatus()
                .build());
    }
}
