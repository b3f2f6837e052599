// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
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
import net.statemesh.launcher.invitation.InvitationFile;
import net.statemesh.launcher.invitation.Inviter;
import net.statemesh.launcher.invitation.NodeInvitation;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code statemesh zone invite}: each time another token. */
@Command(
        description =
                "Operators pass the file to 'statemesh node join'. It admits one machine under one name to a zone of 'statemesh zone create'.",
        mixinStandardHelpOptions = true)
public final class ZoneInviteCommand implements Callable<Integer> {
    private static final Duration SHORTEST = Duration.ofMinutes(1);
    private static final Duration LONGEST = Duration.ofDays(30);

    private final Session session;

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "Output file, or - for standard output (default: NAME.invitation).")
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

    @Option(names = "--name", paramLabel = "NAME", description = "Name of the new node. Required.")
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
        if (name == null) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION,
                    "--name is missing; an invitation to this zone admits one machine under one name.",
                    "statemesh zone invite --name NAME");
        }
        Map<String, String> labels = new HashMap<>(inviter.labels());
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
}
