// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.api.Labels;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.crd.Definitions;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Word;
import net.statemesh.join.client.EnrollmentClient;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.grant.MachineRelease.Role;
import net.statemesh.join.grant.MachineRelease.State;
import net.statemesh.join.grant.MachineRelease.Versions;
import net.statemesh.join.grant.NodeTerms;
import net.statemesh.join.grant.ReleaseStore;
import net.statemesh.join.grant.Turn;
import net.statemesh.join.protocol.Allocatable;
import net.statemesh.join.protocol.InvitationToken;
import net.statemesh.join.protocol.Messages;
import net.statemesh.join.protocol.UpgradeReport;
import net.statemesh.join.protocol.UpgradeReport.Step;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes 1 and 2 have the same operator, and 7 and 8 are unvouched. The enrollment services have only their own permissions. */
class UpgradeTurnsTest {
    private static final Map<Integer, String> GRANTS = new HashMap<>();
    private static TestZone zone;
    private static ReleaseStore store;
    private static int releases;

    @TempDir
    static Path root;

    private String target;

    @BeforeAll
    static void start() throws Exception {
        zone = new TestZone(root);
        store = new ReleaseStore(zone.administrator);
        Definitions.all().stream()
                .filter(each -> each.getSpec().getNames().getKind().equals("Volume"))
                .forEach(each -> zone.administrator.resource(each).create());
        zone.administrator
                .resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace(SystemNames.NAMESPACE)
                        .withName("control-machines")
                        .endMetadata()
                        .withData(Map.of("control-1", "{}", "control-2", "{}"))
                        .build())
                .create();
        zone.administrator
                .resource(new ZoneSettings("prod", "example.test", 443, 80, "").toConfigMap())
                .forceConflicts()
                .serverSideApply();
        InvitationToken token = InvitationToken.random();
        for (int number = 1; number <= 8; number++) {
            String name = "node-" + number;
            zone.nodes.invite(
                    name,
                    NodeTerms.of(
                            token,
                            Instant.now().plusSeconds(3600),
                            "",
                            Map.of(
                                    Labels.OPERATOR,
                                    "operator-" + Math.max(2, number),
                                    TrustTier.LABEL,
                                    number <= 6 ? "vouched" : "probation"),
                            Allocatable.LARGEST));
            Messages.Enroll request = new Messages.Enroll(
                    name,
                    token,
                    new NodeFolder(root.resolve(name)).certificateRequest(),
                    Base64.getEncoder().encodeToString(new Word(number, 7, 7, 7).toBytes()),
                    new Allocatable(2000, 4L << 30),
                    Map.of());
            GRANTS.put(
                    number,
                    client(number)
                            .enroll(request, SigningKey.of(Word.of(number)))
                            .grant()
                            .id());
        }
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .until(() -> zone.administrator
                        .resources(Volume.class)
                        .inAnyNamespace()
                        .list()
                        .getItems()
                        .isEmpty());
    }

    @AfterAll
    static void stop() {
        zone.close();
    }

    @BeforeEach
    void upgradeControlMachines() {
        zone.advance(Duration.ofHours(1));
        releases++;
        target = "2." + releases;
        control("control-1", target, State.IDLE);
        control("control-2", target, State.IDLE);
    }

    @Test
    void nodesUpgradeOneAtATimeWithAPauseBetweenThem() {
        assertThat(ask(1)).isEmpty();
        assertThat(ask(1)).as("a restarted process keeps the turn").isEmpty();
        assertThat(ask(2)).isEqualTo("node-1 has the turn");

        send(1, target, Step.POLL);
        assertThat(ask(2)).contains("previous machine");
        zone.advance(Duration.ofSeconds(15));
        assertThat(ask(2)).isEmpty();
    }

    @Test
    void unvouchedNodesNeitherHoldUpNorHaltTheOthers() {
        assertThat(ask(7)).isEmpty();
        assertThat(ask(8)).isEqualTo("node-7 has the turn");
        assertThat(ask(1)).isEmpty();
        send(7, "1.0", Step.FAIL);
        zone.advance(Duration.ofSeconds(15));
        assertThat(ask(8)).isEqualTo("node-1 has the turn");
        finish(1);
        assertThat(ask(8)).isEmpty();
        assertThat(send(8, "1.0", Step.FAIL).hasFailed()).isTrue();
        assertThat(ask(3)).isEmpty();
    }

    @Test
    void nodesWaitForAllControlMachines() {
        control("control-2", "1.0", State.IDLE);
        assertThat(send(1, "1.0", Step.START).release()).isEmpty();
        control("control-2", target, State.FAILED);
        assertThat(ask(1)).contains("control machines");
        control("control-2", target, State.IDLE);
        Turn turn = Turn.ofControlMachines(zone.administrator, zone.now::get);
        assertThat(turn.take("control-1", Turn.TERM)).isEmpty();
        assertThat(turn.take("control-2", Turn.TERM)).contains("control-1");
        turn.release("control-2");
        assertThat(ask(1)).isEqualTo("control-1 has the turn");
        turn.release("control-1");
        assertThat(ask(1)).isEmpty();
    }

    @Test
    void nodeCannotEndTheTurnOfAnotherOrFailWithoutOne() {
        assertThat(ask(1)).isEmpty();
        send(3, "1.0", Step.FINISH);
        assertThat(send(3, "1.0", Step.FAIL).hasFailed()).isFalse();
        assertThatThrownBy(() -> client(3)
                        .report(
                                new UpgradeReport("node-1", GRANTS.get(1), "1.0", "", Step.FINISH, ""),
                                SigningKey.of(Word.of(3))))
                .isInstanceOf(StateMeshException.class);
        assertThat(ask(3)).isEqualTo("node-1 has the turn");
    }

    /** kured 822: a lock outlived its time limit. */
    @Test
    void nodeCannotKeepTheTurn() {
        for (int half = 0; half < 6; half++) {
            assertThat(ask(1)).isEmpty();
            zone.advance(Duration.ofMinutes(11));
            if (half % 2 == 1) {
                assertThat(send(1, "1.0", Step.POLL).hasFailed()).isTrue();
                zone.advance(Duration.ofMinutes(1));
            }
        }
        assertThat(ask(1)).contains("has used its 3 turns");
        assertThat(ask(3)).isEmpty();
    }

    /** kured 137 and 847: a deleted node kept the lock. */
    @Test
    void revocationFreesTheTurn() {
        assertThat(store.withoutRecord(List.of("node-6", "control-1"))).containsExactly("node-6");
        assertThat(ask(6)).isEmpty();
        assertThat(store.withoutRecord(List.of("node-6"))).isEmpty();
        zone.nodes.revoke("node-6", "it is lost");
        assertThat(ask(1)).isEmpty();
    }

    /** kube-hetzner 1182: an expiring lock let one node after another fail. */
    @Test
    void failureHaltsItsOperatorAndASecondOneHaltsAllUntilACordon() {
        assertThat(ask(1)).isEmpty();
        zone.advance(Duration.ofMinutes(20));
        assertThat(ask(2)).isEqualTo("the upgrade has failed on node-1");
        assertThat(ask(5)).isEmpty();
        send(5, "1.0", Step.FAIL);
        zone.advance(Duration.ofMinutes(1));
        assertThat(ask(4)).isEqualTo("the upgrade has failed on node-1 and node-5");

        zone.administrator
                .nodes()
                .withName("node-5")
                .edit(node -> node.edit()
                        .editOrNewSpec()
                        .withUnschedulable(true)
                        .endSpec()
                        .build());
        assertThat(ask(4)).isEmpty();
    }

    @Test
    void nodeWaitsWhileAnotherReplicaOfItsVolumeIsOutOfSync() {
        Volume draft = zone.administrator
                .getKubernetesSerialization()
                .unmarshal(
                        "{\"metadata\":{\"name\":\"data\",\"namespace\":\"statemesh-system\"},\"spec\":{}}",
                        Volume.class);
        Volume volume = zone.administrator.resource(draft).create();
        try {
            volume.setStatus(new VolumeStatus(
                    "data",
                    VolumeStatus.Phase.DEGRADED,
                    "",
                    1,
                    1,
                    1,
                    "node-3",
                    2,
                    List.of(
                            new VolumeStatus.Copy("node-1", true, "", 0),
                            new VolumeStatus.Copy("node-2", false, "", 0)),
                    List.of(),
                    "",
                    "",
                    "",
                    null));
            zone.administrator.resource(volume).updateStatus();

            assertThat(List.of(ask(1), ask(3))).containsOnly("the volume data is not in sync");
            assertThat(ask(2)).isEmpty();
        } finally {
            zone.administrator.resource(volume).delete();
        }
    }

    @Test
    void nodeWithTheLastReadyReplicasWaitsUntilTheySpreadOrForALimitedTime() {
        try {
            runReplicas("shop", 2, 2);
            runReplicas("single", 2);
            runReplicas("pinned", 3, 3);
            assertThat(ask(1)).isEmpty();
            finish(1);
            assertThat(ask(2)).endsWith("has no ready replica on another node");

            runReplicas("shop", 1);
            assertThat(ask(2)).isEmpty();
            finish(2);

            assertThat(ask(3)).startsWith("the application pinned ");
            zone.advance(Duration.ofMinutes(10));
            assertThat(ask(3)).isEmpty();
        } finally {
            zone.administrator
                    .pods()
                    .inNamespace(SystemNames.NAMESPACE)
                    .withGracePeriod(0)
                    .delete();
        }
    }

    @Test
    void zoneCannotPassOptionsToApt() {
        for (String release : List.of("--allow-downgrades", "1.0 other", "1.*", "1.0/../x")) {
            assertThatThrownBy(() -> new UpgradeReport.Response(release, "", "", false, 0))
                    .hasMessageContaining("release");
        }
    }

    private void finish(int node) {
        send(node, target, Step.FINISH);
        zone.advance(Duration.ofSeconds(15));
    }

    private static void runReplicas(String application, int... nodes) {
        for (int node : nodes) {
            Pod pod = zone.administrator
                    .resource(new PodBuilder()
                            .withNewMetadata()
                            .withNamespace(SystemNames.NAMESPACE)
                            .withGenerateName(application + "-")
                            .addToLabels(Labels.APPLICATION, application)
                            .endMetadata()
                            .withNewSpec()
                            .withNodeName("node-" + node)
                            .addNewContainer()
                            .withName("main")
                            .withImage("image")
                            .endContainer()
                            .endSpec()
                            .build())
                    .create();
            zone.administrator
                    .resource(pod.edit()
                            .editOrNewStatus()
                            .addNewCondition()
                            .withType("Ready")
                            .withStatus("True")
                            .endCondition()
                            .endStatus()
                            .build())
                    .updateStatus();
        }
    }

    private static void control(String name, String release, State state) {
        store.change(
                name,
                Role.CONTROL,
                own -> own.running(new Versions(release, "1.34.3", "3.5.16")).in(state, ""));
    }

    private static String ask(int node) {
        return send(node, "1.0", Step.START).obstacle();
    }

    private static UpgradeReport.Response send(int node, String release, Step step) {
        return client(node)
                .report(
                        new UpgradeReport("node-" + node, GRANTS.get(node), release, "1.34.3", step, ""),
                        SigningKey.of(Word.of(node)));
    }

    private static EnrollmentClient client(int node) {
        return new EnrollmentClient(List.of(zone.servers.get(node % 2)), zone.authority.certificate(), zone.now::get);
    }
}
