// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import net.statemesh.api.EdgeSettings;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.Format;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.pods.ZoneProcesses;
import net.statemesh.zone.admission.AdmissionPolicies;
import net.statemesh.zone.install.ApiNeeds;
import net.statemesh.zone.install.Change.Action;
import net.statemesh.zone.install.ControlNodes;
import net.statemesh.zone.install.FormerInvitations;
import net.statemesh.zone.install.IsolationTestPolicy;
import net.statemesh.zone.install.PublicAuthority;
import net.statemesh.zone.install.ZoneInstaller;
import net.statemesh.zone.install.ZoneManifests;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code statemesh zone install}: a second time it brings an installed zone up to date. */
@Command(
        description = {
            "Applies CRDs, RBAC roles, settings, masters and routers with the field manager statemesh-install. Run it again to"
                    + " upgrade them. It labels the present nodes as trusted. Use it only on a cluster whose machines you trust; to invite"
                    + " machines of other people, use 'statemesh zone create'."
        },
        mixinStandardHelpOptions = true)
public final class ZoneInstallCommand implements Callable<Integer> {
    private final Session session;

    @Option(names = "--kubeconfig", paramLabel = "FILE", description = "Kubeconfig of a cluster administrator.")
    private @Nullable Path kubeconfig;

    @Option(names = "--name", paramLabel = "NAME", required = true, description = "Name of the zone, a DNS label.")
    private String name = "";

    @Option(
            names = "--domain",
            paramLabel = "DOMAIN",
            required = true,
            description = "Base domain. Applications get the host name APP-ID.NAME.DOMAIN.")
    private String domain = "";

    @Option(
            names = "--https-port",
            paramLabel = "PORT",
            defaultValue = "443",
            description = "HTTPS port of the routers (default: ${DEFAULT-VALUE}).")
    private int httpsPort;

    @Option(
            names = "--http-port",
            paramLabel = "PORT",
            defaultValue = "80",
            description = "HTTP port of the routers (default: ${DEFAULT-VALUE}).")
    private int httpPort;

    @Option(
            names = "--registry",
            paramLabel = "HOST:PORT",
            defaultValue = "",
            description = "Image registry of the zone as its nodes reach it (default: none).")
    private String registry = "";

    @Mixin
    private final PodOptions pods = new PodOptions();

    @Mixin
    private final EdgeOptions edge = new EdgeOptions();

    @Mixin
    private final StorageOptions storage = new StorageOptions();

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "300",
            description =
                    "Seconds to wait for masters and routers to become ready, or 0 not to wait (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds;

    @Option(
            names = "--nodes",
            paramLabel = "SELECTOR",
            defaultValue = "",
            description = "Label selector for the zone's nodes, such as statemesh.net/zone=prod (default: all nodes).")
    private String nodes = "";

    @Option(
            names = "--chain",
            paramLabel = "URL",
            split = ",",
            description =
                    "JSON-RPC URL of the chain that elects the zone's nodes, as masters and nodes reach it (default: no elections).")
    private List<String> chain = new ArrayList<>();

    @Option(
            names = "--admission-policies",
            negatable = true,
            description =
                    "Install the admission policies, which need Kubernetes 1.30 (default: if the cluster supports them, and always in printed manifests).")
    private @Nullable Boolean admissionPolicies;

    @Option(
            names = "--allow-unisolated",
            description =
                    "Admit projects besides 'default' although the cluster was not seen to enforce network policies. They can then reach each other.")
    private boolean allowUnisolated;

    @Option(
            names = "--dry-run",
            description =
                    "Print the plan and change nothing. With -o yaml or json, print the manifests without contacting a cluster.")
    private boolean dryRun;

    @Mixin
    private final OutputOption output = new OutputOption();

    public ZoneInstallCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        if (timeoutSeconds < 0) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION, "--timeout is " + timeoutSeconds + ".", "use 0 or more");
        }
        ZoneSettings settings = settings();
        List<HasMetadata> processes = pods.objects(settings, storage.settings(), List.of());
        if (dryRun && output.format().isDocument()) {
            session.console().result(manifests(settings, withIsolationTest(processes)));
            return 0;
        }
        if (kubeconfig == null) {
            throw new StateMeshException(
                    LauncherErrors.NO_CLUSTER,
                    "zone install needs --kubeconfig.",
                    "pass the kubeconfig of a cluster administrator",
                    "--dry-run -o yaml prints the manifests without one");
        }
        Path administrator = kubeconfig;
        new Cluster(administrator).administer(client -> {
            requireApis(client, settings, processes);
            install(
                    client,
                    settings,
                    pods.objects(settings, storage.settings(), storage.classesOf(client)),
                    administrator);
        });
        return 0;
    }

    private static List<HasMetadata> withIsolationTest(List<HasMetadata> processes) {
        return Stream.concat(Stream.of(IsolationTestPolicy.build()), processes.stream())
                .toList();
    }

    private static void requireApis(KubernetesClient client, ZoneSettings settings, List<HasMetadata> processes) {
        List<String> missing = ApiNeeds.missing(client, settings, processes);
        if (!missing.isEmpty()) {
            throw new StateMeshException(
                    LauncherErrors.API_MISSING,
                    "this server does not offer what a zone needs; nothing was changed.",
                    missing,
                    List.of("use Kubernetes 1.20 or later"));
        }
    }

    private void install(
            KubernetesClient client, ZoneSettings settings, List<HasMetadata> processes, Path administrator) {
        List<String> unmarked = pods.nodesToMark(client);
        ZoneInstaller installer = installer(client, withIsolationTest(processes));
        ZoneChanges changes = new ZoneChanges(
                settings.name(),
                client.getMasterUrl().toString(),
                client.getKubernetesVersion().getGitVersion(),
                !dryRun,
                installer.plan(settings));
        requireOurs(changes);
        unmarked.forEach(node -> session.console().progress("  label node " + node + " " + ControlNodes.LABEL));
        if (!dryRun) {
            unmarked.forEach(node -> ControlNodes.mark(client, node));
            new FormerInvitations(client).revoke();
        }
        if (!dryRun && changes.any()) {
            if (!processes.isEmpty()) {
                pods.push(settings, administrator, session.console()::progress);
            }
            installer.install(settings);
            if (!processes.isEmpty()) {
                // a master would make it too, but later, and kubelets look for what a pod waits for ever more rarely
                new PublicAuthority(client).ensure(settings);
            }
        }
        if (!output.format().isDocument()) {
            changes.lines().forEach(session.console()::result);
        }
        if (!dryRun && !processes.isEmpty() && timeoutSeconds > 0) {
            new ZoneProcesses(client, session.console()::progress).await(Duration.ofSeconds(timeoutSeconds));
        }
        conclude(changes);
    }

    private ZoneInstaller installer(KubernetesClient client, List<HasMetadata> processes) {
        ZoneInstaller installer = new ZoneInstaller(client, processes);
        if (Boolean.FALSE.equals(admissionPolicies)) {
            return installer;
        }
        if (AdmissionPolicies.areSupported(client)) {
            return installer.withAdmissionPolicies();
        }
        if (admissionPolicies != null) {
            throw new StateMeshException(
                    LauncherErrors.API_MISSING,
                    "this server has no ValidatingAdmissionPolicies; nothing was changed.",
                    "use Kubernetes 1.30 or later",
                    "or omit --admission-policies");
        }
        session.console()
                .progress(
                        "warning: this cluster has no ValidatingAdmissionPolicies (Kubernetes 1.30), so the master is not confined to projects");
        return installer;
    }

    private static void requireOurs(ZoneChanges changes) {
        List<String> foreign = changes.objects(Action.REFUSE);
        if (!foreign.isEmpty()) {
            throw new StateMeshException(
                    LauncherErrors.NOT_OURS,
                    "objects with the zone's names exist, and zone install did not create them; nothing was changed.",
                    foreign,
                    List.of(
                            "delete or rename them if they are not needed",
                            "if the zone was installed with kubectl, upgrade it with kubectl"));
        }
    }

    private void conclude(ZoneChanges changes) {
        if (output.format().isDocument()) {
            session.console().result(Documents.render(output.format(), changes));
            return;
        }
        String cluster = changes.server() + " (Kubernetes " + changes.version() + ")";
        if (!changes.done()) {
            session.console().progress("nothing was changed: --dry-run");
        } else if (changes.any()) {
            session.console().done("installed  zone " + changes.zone() + " at " + cluster);
        } else {
            session.console().done("unchanged  zone " + changes.zone() + " at " + cluster);
        }
    }

    private ZoneSettings settings() {
        try {
            return new ZoneSettings(
                    name,
                    domain,
                    httpsPort,
                    httpPort,
                    registry,
                    nodes,
                    String.join(",", chain),
                    EdgeSettings.from(edge.given()),
                    allowUnisolated);
        } catch (IllegalArgumentException e) {
            throw new StateMeshException(
                    LauncherErrors.BAD_SETTING,
                    "the zone settings are invalid.",
                    List.of(String.valueOf(e.getMessage())),
                    List.of("statemesh zone install --help"),
                    e);
        }
    }

    private String manifests(ZoneSettings settings, List<HasMetadata> processes) {
        List<HasMetadata> all = !Boolean.FALSE.equals(admissionPolicies)
                ? ZoneManifests.portableWithPolicies(settings, processes)
                : ZoneManifests.portable(settings, processes);
        if (output.format() == Format.JSON) {
            KubernetesList list = new KubernetesList(); // its builder knows none but Kubernetes' own kinds
            list.setItems(all);
            return Serialization.asJson(list);
        }
        return String.join("", all.stream().map(Serialization::asYaml).toList()).stripTrailing();
    }
}
