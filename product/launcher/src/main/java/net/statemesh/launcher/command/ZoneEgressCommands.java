// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import net.statemesh.api.Hostnames;
import net.statemesh.api.Labels;
import net.statemesh.api.SystemNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.EgressSettings;
import net.statemesh.cli.CommandEntry;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cli.output.Table;
import net.statemesh.join.grant.NodeAdministration;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.control.ControlReleases;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code statemesh zone egress}: the gateways for the Internet traffic of pods, and the fixed addresses of projects. */
public final class ZoneEgressCommands {
    private ZoneEgressCommands() {}

    public static CommandEntry entry() {
        return CommandEntry.group(
                "egress",
                "Send the Internet traffic of pods through edge or control machines.",
                CommandEntry.leaf("enable", "Let edge and control machines forward the traffic of pods.", Enable::new),
                CommandEntry.leaf("disable", "Stop forwarding the traffic of pods.", Disable::new),
                CommandEntry.leaf("assign", "Give a project a fixed outbound address.", Assign::new),
                CommandEntry.leaf("unassign", "Remove the fixed outbound address of a project.", Unassign::new),
                CommandEntry.leaf("status", "Show the settings and the fixed addresses.", Show::new));
    }

    abstract static class EgressCommand implements Callable<Integer> {
        final Session session;

        @Option(
                names = "--kubeconfig",
                paramLabel = "FILE",
                description = "Kubeconfig of a cluster administrator (default: the one in the zone folder).")
        private @Nullable Path kubeconfig;

        EgressCommand(Session session) {
            this.session = session;
        }

        abstract void run(KubernetesClient client);

        @Override
        public Integer call() {
            new Cluster(kubeconfig == null ? ZoneChoice.ofAnyKind(session).kubeconfig() : kubeconfig)
                    .administer(client -> {
                        if (!new NodeAdministration(client, Clock.systemUTC()).isAvailable()) {
                            throw refusal(
                                    "only a zone with control machines has egress gateways.",
                                    "statemesh zone create --help");
                        }
                        run(client);
                    });
            return 0;
        }
    }

    @Command(
            description =
                    "Pods then reach the Internet from these machines' addresses, if their node or their project requires it.",
            mixinStandardHelpOptions = true)
    static final class Enable extends EgressCommand {
        @Option(
                names = "--allow",
                paramLabel = "CIDR,...",
                description =
                        "Private or directly connected networks that gateways open (default: the previous value, or none).")
        private @Nullable String allow;

        @Option(
                names = "--deny",
                paramLabel = "CIDR,...",
                description = "Further networks that gateways block (default: the previous value, or none).")
        private @Nullable String deny;

        Enable(Session session) {
            super(session);
        }

        @Override
        void run(KubernetesClient client) {
            EgressSettings before = settings(client).orElse(new EgressSettings(List.of(), List.of()));
            EgressSettings next = new EgressSettings(
                    ranges("--allow", allow, before.allowed()), ranges("--deny", deny, before.denied()));
            client.resource(next.toConfigMap()).createOr(existing -> existing.update());
            session.console().done("egress through the zone is enabled");
        }

        private static List<Ipv4Range> ranges(String option, @Nullable String text, List<Ipv4Range> previous) {
            try {
                return text == null ? previous : EgressSettings.ranges(text);
            } catch (IllegalArgumentException e) {
                throw refusal(
                        option + " '" + text + "' is not accepted.",
                        "list IPv4 ranges without host bits, such as 203.0.113.0/24");
            }
        }
    }

    @Command(description = "Pods that need a gateway lose their Internet access.", mixinStandardHelpOptions = true)
    static final class Disable extends EgressCommand {
        @Mixin
        private final Confirmation confirmation = new Confirmation();

        Disable(Session session) {
            super(session);
        }

        @Override
        void run(KubernetesClient client) {
            if (confirmation.given(session, "End the Internet access of all pods that need a gateway?")) {
                stored(client).delete();
                session.console().done("egress through the zone is disabled");
            }
        }
    }

    @Command(
            description =
                    "The project has Internet access only while an edge or control machine has the address on an interface.",
            mixinStandardHelpOptions = true)
    static final class Assign extends EgressCommand {
        @Parameters(index = "0", paramLabel = "PROJECT", description = "Name of the project.")
        private String project = "";

        @Parameters(index = "1", paramLabel = "IP", description = "IPv4 address. Several projects can share one.")
        private String address = "";

        Assign(Session session) {
            super(session);
        }

        @Override
        void run(KubernetesClient client) {
            String fixed = EgressSettings.parseAddress(address)
                    .orElseThrow(() -> refusal(
                            "the address '" + address + "' is not accepted.",
                            "give one IPv4 unicast address, such as 203.0.113.50"))
                    .toString();
            if (settings(client).isEmpty()) {
                throw refusal("egress through the zone is disabled.", "statemesh zone egress enable");
            }
            Map<String, String> next = addresses(client);
            next.put(project, fixed);
            if (Set.copyOf(next.values()).size() > EgressSettings.MAX_ADDRESSES) {
                throw refusal(
                        "a zone can have " + EgressSettings.MAX_ADDRESSES + " fixed addresses.",
                        "let projects share an address");
            }
            ControlReleases.requireUpgraded(
                    client,
                    client.nodes().list().getItems().stream()
                            .map(node -> node.getMetadata().getName())
                            .toList(),
                    "fixed outbound addresses");
            label(client, project, fixed);
            session.console().done("project " + project + " has the outbound address " + fixed);
            warningFor(fixed).ifPresent(warning -> session.console().progress("  ! " + warning));
        }

        /** Gateways announce their addresses only to nodes, so only those of this machine are known. */
        static Optional<String> warningFor(String fixed) {
            return isLocal(fixed)
                    ? Optional.empty()
                    : Optional.of(
                            "This machine does not have the address " + fixed
                                    + ". Unless another control or edge machine has it, the project has no Internet access. To check, run there: statemesh host logs egress");
        }

        private static boolean isLocal(String fixed) {
            try {
                return NetworkInterface.getByInetAddress(InetAddress.ofLiteral(fixed)) != null;
            } catch (SocketException _) {
                return false;
            }
        }
    }

    @Command(description = "The project's pods then use the egress of their nodes.", mixinStandardHelpOptions = true)
    static final class Unassign extends EgressCommand {
        @Parameters(paramLabel = "PROJECT", description = "Name of the project.")
        private String project = "";

        Unassign(Session session) {
            super(session);
        }

        @Override
        void run(KubernetesClient client) {
            label(client, project, null);
            session.console().done("project " + project + " has no fixed outbound address");
        }
    }

    @Command(
            description = "'statemesh host logs egress' on a gateway shows which addresses it holds.",
            mixinStandardHelpOptions = true)
    static final class Show extends EgressCommand {
        @Mixin
        private final OutputOption output = new OutputOption();

        record Report(boolean enabled, String allow, String deny, Map<String, String> addresses) {}

        Show(Session session) {
            super(session);
        }

        @Override
        void run(KubernetesClient client) {
            Map<String, String> data =
                    settings(client).map(found -> found.toConfigMap().getData()).orElse(Map.of());
            Report report = new Report(
                    !data.isEmpty(), data.getOrDefault("allow", ""), data.getOrDefault("deny", ""), addresses(client));
            List<String> lines = new ArrayList<>(
                    List.of("Egress through the zone is " + (report.enabled() ? "enabled." : "disabled.")));
            new TreeMap<>(data).forEach((key, ranges) -> lines.add(key + ": " + (ranges.isEmpty() ? "none" : ranges)));
            if (!report.addresses().isEmpty()) {
                Table table = new Table("PROJECT", "ADDRESS");
                report.addresses().forEach(table::row);
                lines.addAll(table.lines(Table.MAX_COLUMNS));
            }
            session.console()
                    .result(
                            output.format().isDocument()
                                    ? Documents.render(output.format(), report)
                                    : String.join("\n", lines));
        }
    }

    private static Resource<ConfigMap> stored(KubernetesClient client) {
        return client.configMaps().inNamespace(SystemNames.NAMESPACE).withName(EgressSettings.NAME);
    }

    private static Optional<EgressSettings> settings(KubernetesClient client) {
        return Optional.ofNullable(stored(client).get()).map(EgressSettings::from);
    }

    private static Map<String, String> addresses(KubernetesClient client) {
        Map<String, String> addresses = new TreeMap<>();
        client.namespaces()
                .withLabel(EgressSettings.ADDRESS_LABEL)
                .list()
                .getItems()
                .forEach(each -> addresses.put(
                        each.getMetadata().getName(),
                        each.getMetadata().getLabels().get(EgressSettings.ADDRESS_LABEL)));
        return addresses;
    }

    private static void label(KubernetesClient client, String project, @Nullable String address) {
        Namespace namespace = Hostnames.isDnsLabel(project)
                ? client.namespaces().withName(project).get()
                : null;
        if (namespace == null || !namespace.getMetadata().getLabels().containsKey(Labels.PROJECT)) {
            throw refusal("the project '" + project + "' does not exist.", "statemesh projects list");
        }
        ObjectNode patch = Json.object();
        patch.putObject("metadata").putObject("labels").put(EgressSettings.ADDRESS_LABEL, address);
        client.namespaces().withName(project).patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
    }

    private static StateMeshException refusal(String sentence, String next) {
        return new StateMeshException(LauncherErrors.BAD_OPTION, sentence, next);
    }
}
