// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.wall;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.NodeIsolation;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.Parts;
import net.statemesh.node.NodeErrors;
import net.statemesh.node.kube.NodeApi;
import org.jspecify.annotations.Nullable;

/**
 * Keeps projects apart while some node of the zone cannot enforce network policies; see {@link NodeIsolation} for the
 * rule.
 *
 * <p>On such a node it decides which pods may run. On every other node it names the projects that local pods must not
 * reach. It reads the zone settings only once such a node exists, and assumes the strict setting until it has read
 * them.
 */
public final class IsolationGuard implements NodeApi.NodesListener, AutoCloseable {
    private final NodeApi api;
    private final String nodeName;
    private final Semaphore settingsChanged = new Semaphore(0);
    private final Parts parts = new Parts();

    private volatile Runnable listener = () -> {};
    private volatile @Nullable NodeList nodes;
    private volatile @Nullable Boolean allowUnisolated;
    private volatile boolean enforces = true;
    private boolean followsSettings;

    /**
     * What the Node objects say.
     *
     * @param ownProject the project that this node serves without enforcement; null before the node has registered
     * @param unprotected the projects of all nodes without enforcement
     */
    private record NodeList(@Nullable String ownProject, Set<String> unprotected) {}

    public IsolationGuard(NodeApi api, String nodeName) {
        this.api = api;
        this.nodeName = nodeName;
    }

    /**
     * Starts the guard, which until then assumes that this node enforces policies. All methods are thread-safe.
     *
     * @param isEnforcing whether this node enforces network policies
     * @param changed called on any thread whenever a decision of the guard may have changed
     */
    public void start(boolean isEnforcing, Runnable changed) {
        enforces = isEnforcing;
        listener = changed;
        if (!isEnforcing) {
            followSettings();
        }
    }

    @Override
    public void nodes(List<Node> all) {
        NodeList latest = new NodeList(
                all.stream()
                        .filter(node -> nodeName.equals(node.getMetadata().getName()))
                        .map(NodeIsolation::soleProject)
                        .findFirst()
                        .orElse(null),
                all.stream()
                        .filter(NodeIsolation::isMissing)
                        .map(NodeIsolation::soleProject)
                        .collect(Collectors.toUnmodifiableSet()));
        if (!latest.equals(nodes)) {
            nodes = latest;
            if (!latest.unprotected().isEmpty()) {
                followSettings();
            }
            listener.run();
        }
    }

    /**
     * The projects that pods of other projects must not reach. Empty, as opposed to an empty set, until the nodes are
     * known.
     */
    public Optional<Set<String>> unprotectedProjects() {
        return Optional.ofNullable(nodes)
                .map(known -> Boolean.TRUE.equals(allowUnisolated) ? Set.of() : known.unprotected());
    }

    /** Why this node must not run the pod. Empty when it may, and also while that is still unknown. */
    public Optional<String> refusal(Pod pod) {
        String project = ownProject();
        return enforces
                        || !Boolean.FALSE.equals(allowUnisolated)
                        || project == null
                        || project.equals(pod.getMetadata().getNamespace())
                ? Optional.empty()
                : Optional.of("node " + nodeName + " cannot enforce network policies, so it runs only pods of project "
                        + project + ". Use another node, or ask the zone's administrator to run 'statemesh doctor'.");
    }

    /** Throws {@link NodeErrors#NETWORK} unless the pod is known to be allowed on this node. */
    public void requireAllowed(Pod pod) {
        if (isRestricted() && !pod.getMetadata().getNamespace().equals(ownProject())) {
            // a pod that was admitted just before the decision is refused now
            listener.run();
            throw new StateMeshException(
                    NodeErrors.NETWORK,
                    refusal(pod)
                            .orElse("node " + nodeName
                                    + " cannot enforce network policies and is waiting for the API server"
                                    + " to say which projects it may run."),
                    "statemesh doctor");
        }
    }

    /** Whether this node lacks enforcement and the administrator is not known to have accepted that. */
    public boolean isRestricted() {
        return !enforces && !Boolean.TRUE.equals(allowUnisolated);
    }

    @Override
    public synchronized void close() {
        followsSettings = true; // A late update of the nodes must not start the loop.
        parts.close();
    }

    private @Nullable String ownProject() {
        NodeList known = nodes;
        return known == null ? null : known.ownProject();
    }

    private synchronized void followSettings() {
        if (!followsSettings) {
            followsSettings = true;
            settingsChanged.release();
            parts.keep(
                    api.followConfigMap(SystemNames.NAMESPACE, SystemNames.ZONE_CONFIG_MAP, settingsChanged::release));
            parts.keep(Daemon.start("isolation", Set.of(KubernetesClientException.class), this::readSettings));
        }
    }

    private Duration readSettings() throws InterruptedException {
        settingsChanged.acquire();
        settingsChanged.drainPermits();
        try {
            allowUnisolated = api.configMap(SystemNames.NAMESPACE, SystemNames.ZONE_CONFIG_MAP)
                    .map(data -> data.get(ZoneSettings.ALLOW_UNISOLATED))
                    .map(value -> new String(value, StandardCharsets.UTF_8))
                    .filter("true"::equals)
                    .isPresent();
        } catch (RuntimeException e) {
            settingsChanged.release(); // The next iteration retries.
            throw e;
        }
        listener.run();
        return Duration.ZERO;
    }
}
