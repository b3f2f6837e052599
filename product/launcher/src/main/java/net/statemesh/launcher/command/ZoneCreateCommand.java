// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.Closeable;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.cli.Environment;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.cluster.kubernetes.KubernetesServers;
import net.statemesh.launcher.backup.BackupSchedule;
import net.statemesh.launcher.chain.NetworkOption;
import net.statemesh.launcher.control.ControlLock;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.ControlRecord;
import net.statemesh.launcher.control.ZoneCreation;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.program.StorageRotation;
import net.statemesh.validator.genesis.ElectionRules;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code statemesh zone create}. */
@Command(
        description = {
            "Make this machine the first control machine of a new zone. It runs etcd, Kubernetes and StateMesh's control components, but no applications.",
            "A new zone needs --backup-to or --no-backups, because its volumes are unreadable without the keys on this machine.",
            "Run the command again to resume after an interruption, or to change ports, the chain or public settings."
        },
        footer = {
            "",
            "Example:",
            "  statemesh zone create --name eu-1 --domain example.com --address 203.0.113.10 --backup-to s3://backups/eu-1"
        },
        mixinStandardHelpOptions = true)
public final class ZoneCreateCommand implements Callable<Integer> {
    private final Session session;

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Option(names = "--name", paramLabel = "NAME", required = true, description = "Name of the new zone, a DNS label.")
    private String name = "";

    @Option(
            names = "--domain",
            paramLabel = "DOMAIN",
            required = true,
            description = "Base domain. Applications get host names below NAME.DOMAIN.")
    private String domain = "";

    @Mixin
    private final ControlAddressOptions self = new ControlAddressOptions();

    @Option(
            names = "--range",
            paramLabel = "CIDR",
            description =
                    "Private range from /10 to /16 for the zone's machines, pods and Services (default: 10.32.0.0/11, or a free range of --region).")
    private @Nullable String range;

    @Option(names = "--https-port", paramLabel = "PORT", description = "HTTPS port of the routers (default: 443).")
    private @Nullable Integer httpsPort;

    @Option(names = "--http-port", paramLabel = "PORT", description = "HTTP port of the routers (default: 80).")
    private @Nullable Integer httpPort;

    @Option(
            names = "--chain",
            paramLabel = "URL",
            split = ",",
            description =
                    "JSON-RPC URL of the chain that elects the zone's nodes (default: a new development chain on this machine).")
    private List<String> chain = new ArrayList<>();

    @Option(names = "--no-chain", description = "Hold no elections, and use every node that has joined.")
    private boolean withoutChain;

    @Option(
            names = "--allow-vulnerable-runtimes",
            negatable = true,
            description =
                    "Admit nodes whose runc or containerd has known container escapes. A new zone refuses them by default.")
    private @Nullable Boolean allowVulnerableRuntimes;

    @Option(
            names = "--election-rules",
            paramLabel = "RULES",
            description =
                    "For the zone's own chain: strict jails a node that proves at most half of an epoch without a gap, and tolerant only one without any proof. It cannot be changed later (default: strict).")
    private @Nullable ElectionRules electionRules;

    @Option(
            names = "--no-backups",
            description =
                    "Schedule no backups. If this machine's disk is lost, all volumes are unreadable unless you have taken one yourself.")
    private boolean withoutBackups;

    @Mixin
    private final BackupTargetOptions backups = new BackupTargetOptions();

    @Mixin
    private final AlertDelayOption alertDelay = new AlertDelayOption();

    @Mixin
    private final EdgeOptions edge = new EdgeOptions();

    @Mixin
    private final NetworkOption network = new NetworkOption();

    @Mixin
    private final BillingOptions billing = new BillingOptions();

    @Mixin
    private final BillingOptions.SharedChain escrow = new BillingOptions.SharedChain();

    @Mixin
    private final ControlOptions control = new ControlOptions();

    @Mixin
    private final OutputOption output = new OutputOption();

    public ZoneCreateCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws IOException {
        if (electionRules != null) {
            InapplicableOptions.reject(command, "a zone with --election-rules", "--chain", "--no-chain", "--network");
        }
        ZoneCreation creation = new ZoneCreation(
                name,
                domain,
                self.address,
                self.behindNat,
                self.name(),
                Optional.ofNullable(range).map(text -> ZoneAddresses.parse("--range", text)),
                givenSettings(),
                Optional.ofNullable(electionRules));
        ZoneFolder folder = ControlOptions.folder(session, command);
        Optional<BackupSchedule.Plan> backupPlan = backupPlan(session.environment(), folder);
        try (Closeable _ = ControlLock.take(folder)) {
            NetworkOption.Plan plan = network.register(
                    session,
                    folder,
                    new NetworkOption.Plan(creation, billing.given(escrow.given())),
                    control.setup(session));
            ControlMachine machine = plan.creation().run(folder, control.setup(session), plan.billing());
            List<String> notes = new ArrayList<>(List.of(
                    "Point the DNS name *." + name + "." + domain + " at the routers.",
                    "Add a node with 'statemesh zone invite'."));
            if (backupPlan.isPresent()) {
                schedule(machine, backupPlan.get());
                notes.add(BackupTargetOptions.describe(backupPlan.get()));
            }
            ControlOptions.conclude(session, output, machine, notes);
        }
        return 0;
    }

    /** An existing zone keeps its schedule unless a target is given. */
    Optional<BackupSchedule.Plan> backupPlan(Environment environment, ZoneFolder folder) throws IOException {
        if (withoutBackups) {
            InapplicableOptions.reject(command, "a zone with --no-backups", "--backup-to");
            return Optional.empty();
        }
        if (ControlMachine.isIn(folder)
                && ControlMachine.read(folder).record().phase() != ControlRecord.Phase.CREATING) {
            return backups.namesTarget()
                    ? backups.plan(environment, presentPlan(ControlMachine.read(folder)))
                    : Optional.empty();
        }
        return Optional.of(backups.plan(environment, Optional.empty())
                .orElseThrow(() -> new StateMeshException(
                        ClusterErrors.BAD_OPTION,
                        "a new zone needs a backup target: without one, the loss of this machine's disk makes all volumes unreadable.",
                        "add --backup-to s3://BUCKET/FOLDER",
                        "or, if you take backups yourself or the zone is for tests: --no-backups")));
    }

    private void schedule(ControlMachine machine, BackupSchedule.Plan plan) throws IOException {
        try (KubernetesClient administrator = machine.administrator()) {
            control.setup(session).plane().progress().retry(KubernetesServers.API_SERVER, () -> {
                StorageRotation.ensureRecoveryKey(administrator);
                new BackupSchedule(administrator, Clock.systemUTC()).set(plan);
            });
        }
    }

    private Optional<BackupSchedule.Plan> presentPlan(ControlMachine machine) throws IOException {
        try (KubernetesClient administrator = machine.administrator()) {
            return new BackupSchedule(administrator, Clock.systemUTC()).plan();
        } catch (KubernetesClientException e) {
            throw new StateMeshException(
                    ClusterErrors.UNREACHABLE,
                    "the API server cannot read the zone's backup schedule.",
                    List.of(String.valueOf(e.getMessage())),
                    List.of("repeat the command without --backup-to, which keeps the schedule"),
                    e);
        }
    }

    private Map<String, String> givenSettings() {
        if (withoutChain && !chain.isEmpty()) {
            throw new StateMeshException(
                    ClusterErrors.BAD_OPTION, "--chain and --no-chain exclude each other.", "leave out one of them");
        }
        Map<String, String> given = new LinkedHashMap<>(edge.given());
        Optional.ofNullable(httpsPort).ifPresent(port -> given.put("httpsPort", port.toString()));
        Optional.ofNullable(httpPort).ifPresent(port -> given.put("httpPort", port.toString()));
        if (withoutChain || !chain.isEmpty()) {
            given.put("chain", String.join(",", chain));
        }
        if (allowVulnerableRuntimes != null) {
            given.put(ZoneSettings.REFUSE_VULNERABLE_RUNTIMES, Boolean.toString(!allowVulnerableRuntimes));
        }
        alertDelay
                .given()
                .ifPresent(delay -> given.put(ZoneSettings.ALERT_DELAY_SECONDS, Long.toString(delay.toSeconds())));
        return given;
    }
}
