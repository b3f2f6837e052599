// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import io.fabric8.kubernetes.api.model.Node;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.NodePause;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.launcher.containerd.RuntimeExecutables;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.program.SettingsPublisher;

/** What an operator changes on a running, enrolled node. */
public final class NodeControl {
    private final NodeFolder.State state;
    private final Steps steps;

    public NodeControl(NodeFolder.State state, Steps steps) {
        this.state = state;
        this.steps = steps;
    }

    /** Returns the stored settings by option name, without the leading dashes. */
    public static Map<String, String> settings() throws IOException {
        NodeSettings stored = new NodeSettings("", "", Map.of()).overStored();
        Map<String, String> all = new TreeMap<>(stored.operator());
        stored.network().forEach((option, value) -> all.put(option.substring("--".length()), value));
        if (new OperatorSettings(stored.operator()).pauseLeft(Instant.now()).isEmpty()) {
            all.remove(OperatorSettings.PAUSED_UNTIL);
        }
        return all;
    }

    /** Stores the changes first, so that they apply on the node even while the zone is unavailable. */
    public void change(NodeSettings changes) throws IOException, InterruptedException {
        try (MachineLock _ = MachineLock.take()) {
            NodeSettings settings = changes.overStored();
            settings.store();
            if (!changes.network().isEmpty()) {
                new NodeSetup(new NodeServices(), state, steps)
                        .startSharedProcess(
                                settings,
                                RuntimeExecutables.usedBy(Host.services().installed())
                                        .orElse(RuntimeExecutables.OF_DISTRIBUTION));
            }
        }
        publish(state.grant().name(), steps);
        SettingsWarnings.report(new OperatorSettings(changes.operator()), state, steps);
    }

    /** Returns when no replica runs on the node and no volume depends on it. */
    public void pause(Duration length) throws IOException, InterruptedException {
        Instant end = Instant.now().plus(length).truncatedTo(ChronoUnit.SECONDS);
        String name = state.grant().name();
        try (ClusterAccess access = requestPause(end.toString())) {
            awaitDrain(() -> access.node(name), end, steps);
            boolean isExcused = access.node(name)
                    .flatMap(NodePause::excusedSince)
                    .filter(since ->
                            end.isBefore(since.plus(OperatorSettings.MAX_PAUSE).plusSeconds(60)))
                    .isPresent();
            if (!isExcused && !state.zone().rpc().isEmpty()) {
                steps.warn(
                        "tower",
                        "missed proofs can jail this node, because only an elected node's first pause in a week is excused");
            } else if (isExcused) {
                steps.done(
                        "tower",
                        "the pause is excused: if the chain jails the tower, it keeps its bond, height and rewards, and the zone gives the node its usual odds of being elected");
            }
            steps.done("pause", name + " can be switched off until " + end);
        }
    }

    static void awaitDrain(Supplier<Optional<Node>> node, Instant end, Steps steps) throws InterruptedException {
        steps.await(
                "pause",
                () -> {
                    if (Instant.now().isAfter(end)) {
                        throw new StateMeshException(
                                JoinErrors.NOT_IN_TIME,
                                "the pause ended before the node was drained.",
                                "leave the machine running, and pause with a longer --for");
                    }
                    return node.get()
                            .filter(NodePause::isPaused)
                            .map(NodeObject::whyNotDrained)
                            .orElse(Optional.of("the zone's master has not begun the pause"));
                },
                "the pause stays in force until " + end + ", but the node is not drained, so do not switch it off",
                List.of("to keep waiting, run the same command again", "to end the pause: statemesh node resume"));
    }

    public void resume() throws IOException, InterruptedException {
        String name = state.grant().name();
        try (ClusterAccess access = requestPause("")) {
            steps.await(
                    "pause",
                    () -> access.node(name)
                            .filter(NodePause::isPaused)
                            .map(_ -> "the zone's master has not ended the pause"));
            steps.done("pause", name + " is not paused");
        }
    }

    private ClusterAccess requestPause(String end) throws IOException, InterruptedException {
        change(new NodeSettings("", "", Map.of(), Map.of(OperatorSettings.PAUSED_UNTIL, end)));
        return ClusterAccess.enrolled(NodePaths.MACHINE.node());
    }

    static void publish(String node, Steps steps) throws InterruptedException {
        steps.await(
                "settings",
                () -> {
                    try {
                        new SettingsPublisher(NodePaths.MACHINE, node).publish();
                        return Optional.empty();
                    } catch (StateMeshException e) {
                        return Optional.of("they are stored, but the zone does not have them yet: " + e.sentence());
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                "the node keeps trying: " + NodeServices.logCommand("node-service"));
        steps.done("settings", "they are stored, and the zone has them");
    }
}
