// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import net.statemesh.acceptance.ElectionLog;
import net.statemesh.acceptance.Replicas;
import net.statemesh.load.SteadyRequests;

/** Towers grow and decide where replicas run. A node whose tower stops is jailed, and its replica moves without a failed request. */
final class TowersJourney extends Journey implements Journey.WithFinish {
    private final Map<String, Long> heights = new HashMap<>();

    TowersJourney(Customer customer) {
        super(customer);
    }

    @Override
    void perform() {
        assertThat(new ElectionLog(setup.zone())
                        .firstEpochWithNodes(setup.zone().nodes().size()))
                .isPositive();
        heights.putAll(heights());
        eventually(() -> assertThat(json(setup.admin(), "towers").findParents("nodeKey"))
                .filteredOn(tower ->
                        setup.zone().nodes().contains(tower.path("node").asText()))
                .isNotEmpty()
                .allSatisfy(tower -> {
                    assertThat(tower.path("rewarded").asBoolean())
                            .as("%s", tower)
                            .isTrue();
                    assertThat(tower.path("earnedWei").asText()).isNotEqualTo("0");
                }));
    }

    /** A tower keeps its height through every fault, and grows again. */
    @Override
    void verify() {
        awaitGrowth(0);
        awaitGrowth(1);
    }

    private void awaitGrowth(int proofs) {
        eventually(() -> {
            Map<String, Long> current = heights();
            assertThat(current)
                    .containsOnlyKeys(heights.keySet())
                    .allSatisfy((node, height) -> assertThat(height)
                            .as("the height of %s", node)
                            .isGreaterThanOrEqualTo(
                                    heights.get(node) + (setup.poweredOff().contains(node) ? 0 : proofs)));
            heights.putAll(current);
        });
    }

    @Override
    public void finish() throws InterruptedException {
        setup.awaitAllElected();
        String url = deployPage("site", "elected", "--replicas=" + heights.size());
        assertThat(owner().ok("apps", "explain", "site")).contains("TowerHeight");
        List<String> used = Replicas.readyOn(owner(), "site");
        String node =
                setup.nodesByLoad().stream().filter(used::contains).findFirst().orElseThrow();

        try (SteadyRequests requests = steadyRequests(url)) {
            stopTower(node);
            eventually(() -> assertThat(Replicas.readyOn(owner(), "site"))
                    .hasSize(heights.size())
                    .doesNotContain(node));
            requests.finish();
            assertThat(requests.failures()).isEmpty();
        }

        assertThat(json(setup.admin(), "node", "status", node).path("elected").asBoolean())
                .isFalse();
        eventually(() ->
                assertThat(setup.admin().ok("node", "status", node)).contains("Jailed", "start its Tower Service"));
        startTower(node);
    }

    private void stopTower(String node) {
        switch (setup.engine()) {
            case EMBEDDED -> setup.zone().stopTower(node);
            case KUBERNETES ->
                setup.admin().on(node, "statemesh host stop tower").succeeded();
        }
    }

    private void startTower(String node) {
        switch (setup.engine()) {
            case EMBEDDED -> setup.zone().startNode(node);
            case KUBERNETES ->
                setup.admin().on(node, "statemesh host start tower").succeeded();
        }
    }

    private Map<String, Long> heights() {
        return json(setup.admin(), "towers").findParents("nodeKey").stream()
                .collect(Collectors.toMap(
                        tower -> tower.path("node").asText(),
                        tower -> tower.path("height").asLong()));
    }
}
