// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CommandEntry;
import net.statemesh.cli.Session;
import net.statemesh.client.KeyFile;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.prometheus.Notification;
import net.statemesh.machine.Webhook;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code statemesh node alerts}: the webhook that the zone calls when this node is down or unhealthy. */
public final class NodeAlertsCommands {
    private NodeAlertsCommands() {}

    public static CommandEntry entry() {
        return CommandEntry.group(
                "alerts",
                "Get an alert when this node is down or unhealthy.",
                CommandEntry.leaf("set", "Set the webhook for alerts about this node.", SetWebhook::new),
                CommandEntry.leaf("remove", "Remove the webhook for alerts about this node.", Remove::new));
    }

    static NodeFolder.State enrollment(Session session, CommandSpec command) throws IOException {
        RootOnly.require(session, command, "only root can read the node's key.");
        return NodePaths.MACHINE
                .node()
                .state()
                .filter(state -> state.grant().runsPods())
                .orElseThrow(() -> new StateMeshException(
                        LauncherErrors.BAD_OPTION,
                        "this machine is not a node of a zone with control machines.",
                        "run the command on the node"));
    }

    private static void store(NodeFolder.State state, String url) {
        NodePaths.MACHINE
                .node()
                .client(state.zone())
                .setWebhook(state.grant(), url, KeyFile.read(NodePaths.MACHINE.nodeKey()));
    }

    @Command(
            description =
                    "Sends a test from this machine first. The zone makes the later calls, so its administrator can read the URL.",
            mixinStandardHelpOptions = true)
    static final class SetWebhook implements Callable<Integer> {
        private final Session session;

        @Spec
        private CommandSpec command = CommandSpec.create();

        @Option(
                names = "--webhook-file",
                paramLabel = "FILE",
                required = true,
                description = "File with an HTTPS URL of a public host, or - for standard input.")
        private @Nullable Path file;

        SetWebhook(Session session) {
            this.session = session;
        }

        @Override
        public Integer call() throws IOException, InterruptedException {
            NodeFolder.State state = enrollment(session, command);
            String url = SecretLine.read(session, "--webhook-file", file).strip();
            Notification.test(Map.of(
                            "zone",
                            state.zone().name(),
                            "subject",
                            state.grant().name()))
                    .post(url, false, true)
                    .ifPresent(problem -> {
                        throw new StateMeshException(
                                LauncherErrors.BAD_OPTION,
                                "The webhook is not accepted. " + problem,
                                List.of(Webhook.accepted(false)),
                                List.of());
                    });
            store(state, url);
            session.console()
                    .done("the webhook has accepted a test, and gets the alerts about "
                            + state.grant().name());
            return 0;
        }
    }

    @Command(description = "The zone deletes the URL.", mixinStandardHelpOptions = true)
    static final class Remove implements Callable<Integer> {
        private final Session session;

        @Spec
        private CommandSpec command = CommandSpec.create();

        Remove(Session session) {
            this.session = session;
        }

        @Override
        public Integer call() throws IOException {
            store(enrollment(session, command), "");
            session.console().done("this node has no webhook now");
            return 0;
        }
    }
}
