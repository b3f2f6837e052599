// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CommandEntry;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.control.ControlMembers;
import net.statemesh.launcher.prometheus.AlertReceiver;
import net.statemesh.launcher.prometheus.ReceiverStore;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code statemesh zone alerts}: where the administrator receives alerts. */
public final class ZoneAlertsCommands {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final String PENDING = "pending";

    private ZoneAlertsCommands() {}

    public static CommandEntry entry() {
        return CommandEntry.group(
                "alerts",
                "Send the zone's alerts to a webhook or by email.",
                CommandEntry.leaf("set", "Set the receiver of alerts, and send it a test.", SetReceiver::new),
                CommandEntry.leaf("show", "Show the receiver, and which control machines use it.", Show::new),
                CommandEntry.leaf("remove", "Remove the receiver, and stop Alertmanager.", Remove::new));
    }

    private static Map<String, String> machines(ReceiverStore store) {
        Map<String, String> states = new TreeMap<>();
        store.status()
                .ifPresent(status -> ControlMembers.read(store.client())
                        .forEach(member -> states.put(
                                member.name(), status.of(member.name()).orElse(PENDING))));
        return states;
    }

    private static List<String> lines(Map<String, String> machines) {
        return machines.entrySet().stream()
                .map(each -> each.getKey() + ": " + each.getValue())
                .toList();
    }

    abstract static class AlertsCommand implements Callable<Integer> {
        final Session session;

        @Option(
                names = "--kubeconfig",
                paramLabel = "FILE",
                description = "Kubeconfig of a cluster administrator (default: the one in the zone folder).")
        private @Nullable Path kubeconfig;

        AlertsCommand(Session session) {
            this.session = session;
        }

        final int administer(Consumer<ReceiverStore> work) {
            new Cluster(kubeconfig == null ? ZoneChoice.ofAnyKind(session).kubeconfig() : kubeconfig)
                    .administer(client -> {
                        if (ControlMembers.read(client).isEmpty()) {
                            throw new StateMeshException(
                                    LauncherErrors.BAD_OPTION,
                                    "only a zone with control machines sends alerts.",
                                    "statemesh zone create --help");
                        }
                        work.accept(new ReceiverStore(client));
                    });
            return 0;
        }
    }

    @Command(
            description =
                    "Replaces the whole receiver. URLs and passwords are secrets, so they are read from files, or from standard input for '-'.",
            mixinStandardHelpOptions = true)
    static final class SetReceiver extends AlertsCommand {
        @Option(
                names = "--webhook-file",
                paramLabel = "FILE",
                description = "File with the URL that receives alerts in Alertmanager's format.")
        private @Nullable Path webhook;

        @Option(
                names = "--heartbeat-file",
                paramLabel = "FILE",
                description = "File with a URL that is called every minute while alerting works.")
        private @Nullable Path heartbeat;

        @Option(names = "--email", paramLabel = "ADDRESS", description = "Recipient of alerts. You can repeat it.")
        private List<String> recipients = new ArrayList<>();

        @Option(names = "--from", paramLabel = "ADDRESS", description = "Sender (default: the first recipient).")
        private String from = "";

        @Option(
                names = "--smtp",
                paramLabel = "HOST:PORT",
                description = "Mail server. It must offer TLS, unless it is localhost.")
        private String server = "";

        @Option(names = "--smtp-user", paramLabel = "NAME", description = "User name at the mail server.")
        private String user = "";

        @Option(names = "--smtp-password-file", paramLabel = "FILE", description = "File with that user's password.")
        private @Nullable Path password;

        SetReceiver(Session session) {
            super(session);
        }

        @Override
        public Integer call() {
            AlertReceiver receiver = new AlertReceiver(
                    UUID.randomUUID().toString(),
                    SecretLine.read(session, "--webhook-file", webhook).strip(),
                    SecretLine.read(session, "--heartbeat-file", heartbeat).strip(),
                    email());
            return administer(store -> {
                store.set(receiver);
                session.console().progress("waiting for Alertmanager on each control machine");
                awaitMachines(store);
                session.console().done("the receiver is set: " + receiver);
                session.console()
                        .progress(
                                "  If the alert Test does not arrive, run on a control machine: statemesh host logs alertmanager");
            });
        }

        private AlertReceiver.@Nullable Email email() {
            if (recipients.isEmpty() && (from + server + user).isEmpty() && password == null) {
                return null;
            }
            return new AlertReceiver.Email(
                    recipients,
                    from.isEmpty() && !recipients.isEmpty() ? recipients.getFirst() : from,
                    server,
                    user,
                    SecretLine.read(session, "--smtp-password-file", password));
        }

        private static void awaitMachines(ReceiverStore store) {
            long deadline = System.nanoTime() + TIMEOUT.toNanos();
            Map<String, String> states = machines(store);
            while (states.containsValue(PENDING) && System.nanoTime() - deadline < 0) {
                LockSupport.parkNanos(POLL.toNanos());
                states = machines(store);
            }
            if (!states.values().stream().allMatch(ReceiverStore.READY::equals)) {
                throw new StateMeshException(
                        ClusterErrors.NOT_READY,
                        "the receiver is stored, but not every control machine uses it yet.",
                        lines(states),
                        List.of(
                                "on those machines: statemesh host logs zone-alerts",
                                "'statemesh zone upgrade' installs the packages prometheus and prometheus-alertmanager; for a local zone, install them and repeat 'statemesh up'"));
            }
        }
    }

    @Command(description = "URLs and passwords are never shown.", mixinStandardHelpOptions = true)
    static final class Show extends AlertsCommand {
        @Mixin
        private final OutputOption output = new OutputOption();

        Show(Session session) {
            super(session);
        }

        @Override
        public Integer call() {
            return administer(store -> {
                String receiver =
                        store.status().map(ReceiverStore.Status::receiver).orElse("none");
                Map<String, String> machines = machines(store);
                if (output.format().isDocument()) {
                    session.console()
                            .result(Documents.render(
                                    output.format(), Map.of("receiver", receiver, "machines", machines)));
                } else {
                    session.console().result("Receiver: " + receiver);
                    lines(machines).forEach(session.console()::result);
                }
            });
        }
    }

    @Command(description = "Operators still receive alerts about their own nodes.", mixinStandardHelpOptions = true)
    static final class Remove extends AlertsCommand {
        Remove(Session session) {
            super(session);
        }

        @Override
        public Integer call() {
            return administer(store -> {
                store.remove();
                session.console().done("the zone has no receiver of alerts now");
            });
        }
    }
}
