// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.kube.embedded.TestZone.Answer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** The test plays the controller that keeps the status of budgets. */
class EvictionTest {

    private static TestZone zone;

    @BeforeAll
    static void start(@TempDir Path folder) {
        zone = TestZone.startForPods(folder);
    }

    @AfterAll
    static void stop() {
        zone.close();
    }

    private String in;
    private String budget;

    @BeforeEach
    void threePodsOfWhichTwoMustStay(TestInfo test) {
        in = zone.namespace("n" + Integer.toHexString(test.getDisplayName().hashCode()));
        budget = in.replace("/api/v1", "/apis/policy/v1") + "/poddisruptionbudgets/two";
        zone.create(
                budget.replace("/two", ""),
                "{'metadata':{'name':'two'},'spec':{'minAvailable':2,'selector':{'matchExpressions':[{'key':'app','operator':'In','values':['db']}]}}}");
        List.of("a", "b", "c").forEach(name -> pod(name, "db", "Running", "True"));
        status(1, 3);
    }

    /** kubernetes/kubernetes#34546: who asked often enough could evict all. */
    @Test
    void ofManyAtOnceOnlyAsManyGoAsAreAllowed() {
        List<Answer> answers =
                Stream.of("a", "b", "c").parallel().map(name -> evict(name, "")).toList();

        assertThat(answers).extracting(Answer::code).containsExactlyInAnyOrder(201, 429, 429);
        assertThat(answers).filteredOn(answer -> answer.code() == 429).allSatisfy(refused -> {
            assertThat(refused.at("/details/causes/0/reason")).isEqualTo("DisruptionBudget");
            assertThat(refused.at("/details/causes/0/message")).contains("two needs 2 healthy pods");
            assertThat(refused.response().headers().firstValue("Retry-After")).isEmpty();
        });
        JsonNode disrupted = zone.get(budget).body().at("/status/disruptedPods");
        assertThat(disrupted).hasSize(1);
        Answer gone = zone.get(in + "/pods/" + disrupted.fieldNames().next());
        assertThat(gone.at("/metadata/deletionTimestamp")).isNotEmpty();
        assertThat(gone.at("/status/conditions/1/reason")).isEqualTo("EvictionByEvictionAPI");
        assertThat(evict(gone.at("/metadata/name"), "").code()).as("once more").isEqualTo(201);
    }

    /** kubernetes/kubernetes#79812. */
    @Test
    void dryRunsAndFailedPreconditionsCostNothing() {
        assertThat(evict("a", "'dryRun':['All']").code()).isEqualTo(201);
        assertThat(evict("a", "'preconditions':{'uid':'another'}").code()).isEqualTo(409);
        assertThat(zone.get(budget).at("/status/disruptionsAllowed")).isEqualTo("1");

        String version = zone.get(in + "/pods/a").at("/metadata/resourceVersion");
        assertThat(evict("a", "'preconditions':{'resourceVersion':'" + version + "'}")
                        .code())
                .isEqualTo(201);
        assertThat(evict("b", "'dryRun':['All']").code()).isEqualTo(429);
    }

    /** kubernetes/kubernetes#103970 and #81175: pods that did not count could not be evicted. */
    @Test
    void podsThatServeNobodyGoUnlessTheBudgetIsBrokenAlready() {
        pod("pending", "db", "Pending", "False");
        pod("stranger", "web", "Running", "True");
        pod("sick", "db", "Running", "False");
        status(0, 1);
        assertThat(Stream.of("pending", "stranger", "sick")
                        .map(name -> evict(name, "").code()))
                .containsExactly(201, 201, 429);

        status(0, 2);
        assertThat(evict("sick", "").code()).isEqualTo(201);
    }

    @Test
    void budgetThatItsControllerHasNotSeenAllowsNothing() {
        zone.merge(budget, "{'spec':{'minAvailable':3}}");

        assertThat(evict("a", "").at("/details/causes/0/message")).contains("still being processed");
    }

    private void pod(String name, String app, String phase, String ready) {
        zone.create(
                in + "/pods",
                "{'metadata':{'name':'%s','labels':{'app':'%s'}},'spec':{'nodeName':'n1','containers':[{'name':'c','image':'x'}]}}"
                        .formatted(name, app));
        zone.merge(
                in + "/pods/" + name + "/status",
                "{'status':{'phase':'%s','conditions':[{'type':'Ready','status':'%s'}]}}".formatted(phase, ready));
    }

    private void status(int allowed, int healthy) {
        zone.merge(
                budget + "/status",
                "{'status':{'observedGeneration':1,'disruptionsAllowed':%d,'currentHealthy':%d,'desiredHealthy':2,'expectedPods':3}}"
                        .formatted(allowed, healthy));
    }

    private Answer evict(String name, String options) {
        return zone.create(
                in + "/pods/" + name + "/eviction",
                "{'apiVersion':'policy/v1','kind':'Eviction','metadata':{'name':'%s'},'deleteOptions':{%s}}"
                        .formatted(name, options));
    }
}
