// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import net.statemesh.api.Labels;
import net.statemesh.api.Quantities;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.output.Ages;
import net.statemesh.cli.output.Console;
import net.statemesh.join.grant.NodeAdministration;
import net.statemesh.join.grant.NodeTerms;
import net.statemesh.join.protocol.Allocatable;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.invitation.Invitation;
import net.statemesh.launcher.invitation.InvitationFile;
import net.statemesh.launcher.invitation.InvitationJson;
import net.statemesh.launcher.invitation.Inviter;
import net.statemesh.launcher.invitation.NodeInvitation;
import net.statemesh.launcher.invitation.NodeLabels;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code statemesh zone invite}: each time another token. */
@Command(
        description =
                "Operators pass the file to 'statemesh node join'. In a zone of 'statemesh zone create', it admits one machine under one name."
                        + " On an existing cluster, anyone who has it can act as any node until it expires.",
        mixinStandardHelpOptions = true)
public final class ZoneInviteCommand implements Callable<Integer> {
    private static final Duration SHORTEST = Duration.ofMinutes(1);
    private static final Duration LONGEST = Duration.ofDays(30);

    private final Session session;

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description =
                    "Output file, or - for standard output (default: NAME.invitation with --name, otherwise ZONE.invitation).")
    private @Nullable Path file;

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            description = "Kubeconfig of a cluster administrator (default: the one in the zone folder).")
    private @Nullable Path kubeconfig;

    @Option(
            names = "--valid",
            paramLabel = "TIME",
            defaultValue = "24h",
            converter = WaitOptions.Converter.class,
            description = "Lifetime of the invitation, from 1m to 30d (default: ${DEFAULT-VALUE}).")
    private Duration valid = Duration.ZERO;

    @Option(
            names = "--api-server",
            paramLabel = "URL",
            description = "API server URL for joining machines (default: the one in the kubeconfig).")
    private @Nullable String apiServer;

    @Option(
            names = "--rpc",
            paramLabel = "URL",
            description = "JSON-RPC URL of the chain for joining machines. Repeatable (default: the zone's).")
    private List<String> rpc = new ArrayList<>();

    @Option(
            names = "--cluster-dns",
            paramLabel = "IP",
            converter = IpAddress.class,
            description = "DNS server for pods. Repeatable (default: the Service kube-dns).")
    private List<String> clusterDns = new ArrayList<>();

    @Option(
            names = "--signed-kubelets",
            description =
                    "Make each kubelet request a serving certificate, which you approve. Use this if the API server verifies kubelets.")
    private boolean signedKubelets;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "Name of the new node. Required in a zone of 'statemesh zone create'.")
    private @Nullable String name;

    @Option(
            names = "--node-key",
            paramLabel = "ADDRESS",
            description =
                    "Admit only the machine with this node key (default: the first machine that uses the invitation).")
    private String nodeKey = "";

    @Option(
            names = "--operator",
            paramLabel = "NAME",
            description =
                    "Operator of the node. The nodes of one operator form a failure domain (default: the node's name).")
    private @Nullable String operator;

    @Option(names = "--label", paramLabel = "KEY=VALUE", description = "Label for the node. Repeatable.")
    private Map<String, String> nodeLabels = new HashMap<>();

    @Mixin
    private final ResourceOptions resources = new ResourceOptions();

    @Spec
    private CommandSpec command = CommandSpec.create();

    public ZoneInviteCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        if (valid.compareTo(SHORTEST) < 0 || valid.compareTo(LONGEST) > 0) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION, "--valid is " + Ages.of(valid) + ".", "the accepted value is 1m to 30d");
        }
        new Cluster(kubeconfig == null ? ZoneChoice.ofAnyKind(session).kubeconfig() : kubeconfig)
                .administer(this::invite);
        return 0;
    }

    private void invite(KubernetesClient administrator) {
        Inviter inviter = new Inviter(administrator);
        Instant expires = Instant.now().plus(valid).truncatedTo(ChronoUnit.SECONDS);
        NodeAdministration nodes = new NodeAdministration(administrator, Clock.systemUTC());
        if (nodes.isAvailable()) {
            inviteOne(inviter, nodes, expires);
            return;
        }
        InapplicableOptions.reject(
                command,
                "a zone on an existing cluster",
                "--name",
                "--node-key",
                "--operator",
                "--label",
                "--cpu",
                "--memory");
        Invitation invitation = inviter.draft(new Inviter.Wishes(expires, apiServer, rpc, clusterDns, signedKubelets));
        inviter.admit(invitation);
        Path target = file == null ? InvitationFile.of(invitation.zone()) : file;
        write(session, target, InvitationJson.write(invitation));
        explain(invitation, target, inviter.labels());
    }

    private void inviteOne(Inviter inviter, NodeAdministration nodes, Instant expires) {
        InapplicableOptions.reject(
                command, "a zone with control machines", "--api-server", "--rpc", "--cluster-dns", "--signed-kubelets");
        if (name == null) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION,
                    "--name is missing; an invitation to this zone admits one machine under one name.",
                    "statemesh zone invite --name NAME");
        }
        Map<String, String> labels = new HashMap<>(inviter.labels().own());
        labels.putAll(inviter.labels().reserved());
        labels.putAll(nodeLabels);
        if (operator != null) {
            labels.put(Labels.OPERATOR, operator);
        }
        Allocatable limit = resources.limit(Allocatable.DEFAULT_LIMIT);
        NodeInvitation invitation = inviter.draft(name, expires);
        nodes.invite(name, NodeTerms.of(invitation.token(), expires, nodeKey, labels, limit));
        Path target = file == null ? InvitationFile.of(name) : file;
        write(session, target, invitation.toJson());
        Console console = session.console();
        console.done("invited " + name + " to " + invitation.zone() + " until " + expires
                + "; keep the file secret until it is used");
        console.progress("  it may offer:     " + Quantities.ofCpuMillis(limit.cpuMillis()) + " CPU and "
                + (limit.memoryBytes() >> 20) + " MiB; change that with --cpu and --memory");
        console.progress("  on the machine:   sudo statemesh node join " + target);
        console.progress("  to revoke it:     statemesh node revoke " + name);
    }

    static void write(Session session, Path target, String json) {
        if (target.toString().equals("-") || target.equals(Path.of("/dev/stdout"))) {
            session.console().result(json);
        } else {
            PrivateFile.write(target, json + "\n");
        }
    }

    private void explain(Invitation invitation, Path target, NodeLabels labels) {
        Console console = session.console();
        console.done(
                "invited to " + invitation.zone() + " until " + invitation.expires() + "; treat it like a password");
        labels.reserved()
                .forEach((key, value) -> console.progress(
                        "  ! the zone selects a label that an invitation cannot set; for a node that lacks it, run: kubectl label node NODE "
                                + key + "=" + value));
        if (invitation.clusterDns().isEmpty() && invitation.agent() == Invitation.Agent.KUBELET) {
            console.progress(
                    "  ! there is no Service kube-dns, so pods on the new machine cannot resolve applications: pass --cluster-dns IP");
        }
        console.progress("  on the machine:   sudo statemesh node join " + target);
        console.progress("  to revoke it:     kubectl -n kube-system delete secret "
                + invitation.token().secretName());
    }
}
