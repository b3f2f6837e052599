// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.binding;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.queue.WorkQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ClaimGateTest {
    private static final Instant CREATED = Instant.parse("2027-01-01T00:00:00Z");
    private static final ObjectKey POD = new ObjectKey("shop", "db-0");
    private static final String UNREADABLE = "unreadable";

    private final WorkQueue<ObjectKey> queue = new WorkQueue<>();
    private final Map<ObjectKey, Pod> pods = new HashMap<>();
    private final Map<String, PersistentVolumeClaim> claims = new HashMap<>();
    private final List<ObjectKey> released = new ArrayList<>();
    private Instant now = CREATED;
    private final ClaimGate gate =
            new ClaimGate(queue, key -> Optional.ofNullable(pods.get(key)), this::read, released::add, () -> now);

    @Test
    void podWithoutClaimsIsAdmittedAtOnce() {
        Pod pod = pod("1", Map.of());

        assertThat(gate.admit(pod)).containsSame(pod);
    }

    @Test
    void replacementThatFollowsItsVolumeIsAdmittedAtOnce() {
        Pod pod = pod("1", Map.of(VolumeNames.COPIES_ON, "node-1"), "data");

        assertThat(gate.admit(pod)).containsSame(pod);
    }

    @Test
    void podWaitsForAllClaimsAndThenPrefersTheNodesOfTheirReplicas() throws InterruptedException {
        claim("data", "Bound", Map.of(VolumeNames.COPIES_ON, "node-1,node-2"));
        claim("logs", "Pending", Map.of(VolumeNames.WAITS_FOR, ""));
        Pod pod = pod("1", Map.of(), "data", "logs");

        assertThat(gate.admit(pod)).isEmpty();
        gate.check(queue.next());
        assertThat(released).isEmpty();

        claim("logs", "Bound", Map.of(VolumeNames.COPIES_ON, "node-3"));
        gate.check(queue.next());

        assertThat(released).containsExactly(POD);
        assertThat(gate.admit(pod).orElseThrow().getMetadata().getAnnotations())
                .containsEntry(VolumeNames.COPIES_ON, "node-1,node-2,node-3");
        assertThat(pod.getMetadata().getAnnotations()).isEmpty();
    }

    @Test
    void refusedMissingAndUnreadableClaimsDoNotDelayThePod() {
        claim("refused", "Pending", Map.of(VolumeNames.WAITS_FOR, "no node has enough free space"));
        Pod pod = pod("1", Map.of(), "refused", "missing", UNREADABLE);

        gate.check(POD);

        assertThat(gate.admit(pod)).containsSame(pod);
    }

    @Test
    void claimThatIsNeverBoundDelaysThePodOnlyUntilItIsOverdue() {
        claim("data", "Pending", Map.of());
        Pod pod = pod("1", Map.of(), "data");

        now = CREATED.plus(ClaimGate.MAX_WAIT).minusSeconds(1);
        gate.check(POD);
        assertThat(gate.admit(pod)).isEmpty();

        now = CREATED.plus(ClaimGate.MAX_WAIT);
        gate.check(POD);
        assertThat(gate.admit(pod)).containsSame(pod);
    }

    @Test
    void recreatedPodIsCheckedAgainAndOutlivesTheDeletionOfItsPredecessor() {
        claim("data", "Bound", Map.of());
        Pod first = pod("1", Map.of(), "data");
        gate.check(POD);
        Pod second = pod("2", Map.of(), "data");

        assertThat(gate.admit(second)).isEmpty();
        gate.check(POD);
        gate.forget(first);
        assertThat(gate.admit(second)).containsSame(second);

        gate.forget(second);
        assertThat(gate.admit(second)).isEmpty();
    }

    private Optional<PersistentVolumeClaim> read(ObjectKey key) {
        if (key.name().equals(UNREADABLE)) {
            throw new KubernetesClientException("the API server is unavailable");
        }
        return Optional.ofNullable(claims.get(key.name()));
    }

    private void claim(String name, String phase, Map<String, String> annotations) {
        claims.put(
                name,
                new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withCreationTimestamp(CREATED.toString())
                        .addToAnnotations(annotations)
                        .endMetadata()
                        .withNewStatus()
                        .withPhase(phase)
                        .endStatus()
                        .build());
    }

    private Pod pod(String uid, Map<String, String> annotations, String... claimNames) {
        var spec = new PodBuilder()
                .withNewMetadata()
                .withNamespace(POD.namespace())
                .withName(POD.name())
                .withUid(uid)
                .addToAnnotations(annotations)
                .endMetadata()
                .withNewSpec();
        for (String claim : claimNames) {
            spec = spec.addNewVolume()
                    .withName(claim)
                    .withNewPersistentVolumeClaim(claim, false)
                    .endVolume();
        }
        Pod pod = spec.endSpec().build();
        pods.put(POD, pod);
        return pod;
    }
}
