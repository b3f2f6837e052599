// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import net.statemesh.api.Labels;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.node.NodeErrors;
import net.statemesh.node.container.Resolver;
import net.statemesh.node.cri.PodView;
import net.statemesh.node.cri.SandboxView;
import net.statemesh.node.cri.wire.PodSandboxConfig;
import net.statemesh.node.event.EventQueue;
import net.statemesh.node.image.ImagePull;
import net.statemesh.node.kube.FakeApi;
import net.statemesh.node.probe.HttpAsk;
import net.statemesh.node.probe.Prober;
import net.statemesh.node.state.Checkpoints;
import net.statemesh.node.state.PodPaths;
import net.statemesh.node.usage.CgroupLayout;
import net.statemesh.node.usage.PodCgroups;
import net.statemesh.node.volume.Volumes;
import net.statemesh.node.wall.IsolationGuard;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node that cannot enforce network policies runs one project, however the pods came to be bound to it. */
@Timeout(60)
class UnisolatedNodeTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final FakeApi api = new FakeApi();
    private final IsolationGuard guard = new IsolationGuard(api, "node-1");
    private final HttpAsk http = new HttpAsk();
    private final Set<String> started = ConcurrentHashMap.newKeySet();
    private final Set<String> stopped = ConcurrentHashMap.newKeySet();
    private volatile boolean attachFails;
    private EventQueue events;
    private PodWorkers workers;

    /** Starts sandboxes and never gets as far as a container, because it has no images. */
    private final NoRuntime runtime = new NoRuntime() {
        @Override
        public String runSandbox(PodSandboxConfig config) {
            started.add(config.getMetadata().getUid());
            return config.getMetadata().getUid();
        }

        @Override
        public void stopSandbox(String sandboxId) {
            stopped.add(sandboxId);
        }

        @Override
        public PodView observe(String uid) {
            return started.contains(uid)
                    ? new PodView(
                            List.of(new SandboxView(uid, 0, !stopped.contains(uid), Instant.EPOCH, "10.64.1.2")),
                            List.of())
                    : PodView.NOTHING;
        }
    };

    @BeforeEach
    void start(@TempDir Path folder) {
        PodPaths paths = new PodPaths(folder);
        events = new EventQueue(api, "node-1", Clock.systemUTC());
        workers = new PodWorkers(
                new NodeServices(
                        api,
                        runtime,
                        paths,
                        new PodCgroups(CgroupLayout.detect(folder.resolve("cgroup")), "/pods"),
                        new Volumes(paths),
                        new ImagePull(runtime, "", folder, (_, _, _) -> {}),
                        new Prober(runtime, http),
                        events,
                        Clock.systemUTC(),
                        "10.64.0.11",
                        Map.of("pods", new Quantity("10")),
                        network()),
                new Checkpoints(paths));
        api.followPods(workers);
    }

    @AfterEach
    void stop() {
        // This waits for a status report that is still saving a checkpoint, and keeps later ones from saving any.
        api.close();
        guard.close();
        workers.abandon();
        await().atMost(LIMIT).until(() -> workers.all().isEmpty());
        events.close();
        http.close();
    }

    @Test
    void podOfAnotherProjectFailsWithoutGettingASandbox() {
        withoutEnforcement(Map.of());
        api.create(pod("own", "default"));
        api.create(pod("other", "shop"));
        awaitRefusal("other");
        await().atMost(LIMIT).until(() -> started.contains("own"));
        assertThat(started).containsExactly("own");
        assertThat(api.status("other").getMessage())
                .contains("node-1 cannot enforce network policies", "project default");
        assertThat(guard.isRestricted()).isTrue();
    }

    @Test
    void reservedNodeRunsItsOwnProjectInsteadOfTheDefaultOne() {
        withoutEnforcement(Map.of(Labels.NODE_PROJECT, "shop"));
        api.create(pod("own", "shop"));
        api.create(pod("other", "default"));
        awaitRefusal("other");
        await().atMost(LIMIT).until(() -> started.contains("own"));
        assertThat(started).containsExactly("own");
    }

    @Test
    void runningPodOfAnotherProjectIsStoppedWhenTheOptInIsWithdrawn() {
        allowUnisolated("true");
        withoutEnforcement(Map.of());
        api.create(pod("other", "shop"));
        await().atMost(LIMIT).until(() -> started.contains("other"));
        assertThat(guard.unprotectedProjects()).contains(Set.of());

        allowUnisolated("false");
        awaitRefusal("other");
        await().atMost(LIMIT).until(() -> stopped.contains("other"));
    }

    @Test
    void nothingStartsAndNothingFailsWhileTheSettingIsUnknown() {
        api.away(true);
        withoutEnforcement(Map.of());
        Pod other = pod("other", "shop");
        assertThat(guard.refusal(other)).isEmpty();
        assertThatThrownBy(() -> guard.requireAllowed(other)).hasMessageContaining("waiting for the API server");
    }

    @Test
    void enforcingNodeRunsEveryProjectAndLearnsWhichAreUnprotectedElsewhere() {
        guard.start(true, () -> {});
        assertThat(guard.unprotectedProjects()).isEmpty();
        Node kubelet = new NodeBuilder()
                .withNewMetadata()
                .withName("kubelet")
                .endMetadata()
                .build();
        guard.nodes(List.of(node("node-1", true, Map.of()), kubelet));
        assertThat(guard.unprotectedProjects()).contains(Set.of());
        assertThat(api.followed()).isZero();

        guard.nodes(List.of(node("node-1", true, Map.of()), node("node-2", false, Map.of())));
        assertThat(guard.unprotectedProjects()).contains(Set.of("default"));
        api.create(pod("other", "shop"));
        await().atMost(LIMIT).until(() -> started.contains("other"));
    }

    @Test
    void sandboxIsStoppedWhenItsPoliciesCannotBeAttached() {
        attachFails = true;
        guard.start(true, () -> {});
        api.create(pod("any", "shop"));
        await().atMost(LIMIT).until(() -> stopped.contains("any"));
        await().atMost(LIMIT).until(() -> api.reasons("any").contains(Failure.SANDBOX));
    }

    private void withoutEnforcement(Map<String, String> labels) {
        guard.start(false, workers::evictRefusedByNetwork);
        guard.nodes(List.of(node("node-1", false, labels)));
    }

    private void allowUnisolated(String value) {
        api.putConfigMap("zone", Map.of("allowUnisolated", value.getBytes(StandardCharsets.UTF_8)));
    }

    private void awaitRefusal(String uid) {
        await().atMost(LIMIT)
                .until(() -> api.status(uid) != null
                        && "Failed".equals(api.status(uid).getPhase()));
        assertThat(api.status(uid).getReason()).isEqualTo("IsolationUnavailable");
    }

    private PodNetwork network() {
        return new PodNetwork() {
            @Override
            public Resolver resolver(Pod pod) {
                return Resolver.ofNode();
            }

            @Override
            public Optional<String> refusal(Pod pod) {
                return guard.refusal(pod);
            }

            @Override
            public void requireAllowed(Pod pod) {
                guard.requireAllowed(pod);
            }

            @Override
            public void connected(Pod pod, String sandboxId) {
                if (attachFails) {
                    throw new StateMeshException(NodeErrors.NETWORK, "the map is full.", List.of(), List.of());
                }
            }
        };
    }

    private static Node node(String name, boolean enforces, Map<String, String> labels) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .withLabels(labels)
                .endMetadata()
                .withNewStatus()
                .addNewCondition()
                .withType("NetworkPolicyEnforced")
                .withStatus(enforces ? "True" : "False")
                .endCondition()
                .endStatus()
                .build();
    }

    private static Pod pod(String name, String namespace) {
        return new PodBuilder()
                .withNewMetadata()
                .withName(name)
                .withUid(name)
                .withNamespace(namespace)
                .endMetadata()
                .withNewSpec()
                .withNodeName("node-1")
                .withRestartPolicy("Always")
                .addNewContainer()
                .withName("main")
                .withImage("web:1")
                .endContainer()
                .endSpec()
                .build();
    }
}
