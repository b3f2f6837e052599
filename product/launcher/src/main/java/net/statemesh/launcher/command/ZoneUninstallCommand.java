// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.zone.install.Change;
import net.statemesh.zone.install.ControlNodes;
import net.statemesh.zone.install.ZoneUninstaller;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code statemesh zone uninstall}: the cluster is as it was before {@code zone install}. */
@Command(
        description = {
            "Deletes the objects that 'zone install' created, and nothing else. Deleting projects needs a running master. A zone"
                    + " that customers use is not removed unless you pass --with-projects."
        },
        mixinStandardHelpOptions = true)
public final class ZoneUninstallCommand implements Callable<Integer> {
    private static final int MAX_SECONDS = 3600;

    private final Session session;

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            required = true,
            description = "Kubeconfig of a cluster administrator.")
    private Path kubeconfig = Path.of("");

    @Option(
            names = "--with-projects",
            description = "Also delete the projects and applications of customers, with their data.")
    private boolean withProjects;

    @Option(names = "--dry-run", description = "Print what would be removed, and change nothing.")
    private boolean dryRun;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "300",
            description = "Seconds to wait for the deletion of each object (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds;

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    public ZoneUninstallCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        if (timeoutSeconds < 1 || timeoutSeconds > MAX_SECONDS) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION,
                    "--timeout is " + timeoutSeconds + ".",
                    "the accepted value is 1 to " + MAX_SECONDS);
        }
        new Cluster(kubeconfig).administer(this::uninstall);
        return 0;
    }

    private void uninstall(KubernetesClient client) {
        ZoneUninstaller uninstaller = new ZoneUninstaller(client, Duration.ofSeconds(timeoutSeconds));
        List<Change> changes = uninstaller.plan();
        String server = client.getMasterUrl().toString();
        if (changes.isEmpty()) {
            session.console().done("unchanged  no zone is installed at " + server);
            return;
        }
        List<String> used = uninstaller.inUse();
        if (!used.isEmpty() && !withProjects) {
            throw new StateMeshException(
                    LauncherErrors.ZONE_IN_USE,
                    "the zone is in use; nothing was removed.",
                    used,
                    List.of("statemesh zone uninstall --with-projects removes these, too"));
        }
        if (dryRun) {
            used.forEach(object -> session.console().result("  - " + object));
            changes.forEach(change -> session.console().result("  - " + change.object()));
            session.console().progress("nothing was changed: --dry-run");
        } else if (confirmation.given(session, question(server, used.size()))) {
            remove(uninstaller);
            ControlNodes.unmarkAll(client);
            session.console().done("removed  the zone from " + server);
        }
    }

    private static String question(String server, int used) {
        return "Remove the zone from " + server
                + (used == 0 ? "?" : ", with " + used + " projects, applications and volumes of customers?");
    }

    private void remove(ZoneUninstaller uninstaller) {
        List<String> left = uninstaller.uninstall(object -> session.console().result("  - " + object));
        if (!left.isEmpty()) {
            throw new StateMeshException(
                    LauncherErrors.NOT_GONE_IN_TIME,
                    "some objects were not deleted within " + timeoutSeconds + " s.",
                    left,
                    List.of(
                            "start a master, because only a running master can delete a project",
                            "delete your own pods that still use the claim of a volume",
                            "then run the same command again"));
        }
    }
}
