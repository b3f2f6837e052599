// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import net.statemesh.api.error.StateMeshException;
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
