// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.usage;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import java.util.Map;
import net.statemesh.machine.Json;
import org.junit.jupiter.api.Test;

class EphemeralQuotaTest {
    private final ObjectNode summary = Json.object();
    private final ObjectNode details = Json.object();
    private final ObjectNode exited = details.putObject("files");
    private NodeDiskUse use = NodeDiskUse.UNKNOWN;

    @Test
    void largestPodsOfTheProjectAreEvictedUntilTheRestFits() {
        List<Pod> pods = List.of(
                pod("shop", "large", 70),
                pod("shop", "small", 40),
                pod("shop", "medium", 60),
                pod("blog", "within", 100),
                pod("old", "unlimited", 999));
        assertThat(evicted(pods)).containsExactly("large");
    }

    @Test
    void absurdReportsNeitherOverflowNorCancelOut() {
        assertThat(evicted(List.of(
                        pod("shop", "a", Long.MAX_VALUE),
                        pod("shop", "b", Long.MAX_VALUE),
                        pod("shop", "c", Long.MIN_VALUE))))
                .containsExactly("a", "b");
    }

    @Test
    void finishedPodsAreRemovedBeforeRunningOnes() {
        assertThat(evicted(List.of(finished("job", 30), finished("small", 10), pod("shop", "web", 80))))
                .containsExactly("job");
    }

    @Test
    void exitedContainersOfARunningPodCount() {
        exited.put("web", 30);

        assertThat(evicted(List.of(pod("shop", "web", 80), finished("small", 10))))
                .containsExactly("web");
    }

    @Test
    void onlyPodsBeyondTheirOwnImageQuotaAreEvicted() {
        List<Pod> pods = List.of(pod("shop", "fits", 0), pod("shop", "large", 0), pod("old", "unlimited", 0));
        details.putObject("images").put("fits", 100).put("large", 101).put("unlimited", 999);

        assertThat(EphemeralQuota.imageEvictions(pods, use.updated(pods, summary, details), Map.of("shop", 100L)))
                .extracting(EphemeralQuota.Eviction::pod)
                .containsExactly(pods.get(1));
    }

    @Test
    void lastSummaryCountsUntilTheKubeletReportsAgain() {
        List<Pod> pods = List.of(pod("shop", "web", 80));
        assertThat(evicted(pods)).isEmpty();

        summary.removeAll();
        exited.put("web", 30);
        assertThat(evicted(pods)).containsExactly("web");

        assertThat(evicted(List.of(pod("shop", "web", 10)))).isEmpty();
    }

    @Test
    void silentNodeKeepsTheUseOfThePodsThatStillExist() {
        Pod web = pod("shop", "web", 80);
        exited.put("web", 5);
        details.putObject("images").put("web", 7);
        use = use.updated(List.of(web, finished("gone", 10)), summary, details);

        assertThat(use.updated(List.of(web), MissingNode.getInstance(), MissingNode.getInstance()))
                .isEqualTo(new NodeDiskUse(Map.of("web", 80L), Map.of("web", 5L), Map.of("web", 7L)));
    }

    private Pod finished(String uid, long bytes) {
        exited.put(uid, bytes);
        return pod("shop", uid, 0)
                .edit()
                .withNewStatus()
                .withPhase("Succeeded")
                .endStatus()
                .build();
    }

    private List<String> evicted(List<Pod> pods) {
        use = use.updated(pods, summary, details);
        return EphemeralQuota.evictions(pods, use, Map.of("shop", 100L, "blog", 100L)).stream()
                .map(each -> each.pod().getMetadata().getUid())
                .toList();
    }

    private Pod pod(String project, String uid, long bytes) {
        ObjectNode stats = summary.withArray("/pods").addObject();
        stats.putObject("podRef").put("uid", uid);
        stats.putObject("ephemeral-storage").put("usedBytes", bytes);
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace(project)
                .withUid(uid)
                .endMetadata()
                .withNewSpec()
                .endSpec()
                .build();
    }
}
