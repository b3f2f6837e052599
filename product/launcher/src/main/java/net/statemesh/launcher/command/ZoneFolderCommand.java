// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.outside.OutsideFolder;
import net.statemesh.launcher.program.ControllersProgram;
import net.statemesh.launcher.program.IngressProgram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code statemesh zone folder}: a second time it renews the tokens. */
@Command(
        description = {
            "Writes the files that the CLI and external masters and routers need for an installed zone: the CA that"
                    + " customers trust, and kubeconfigs with only the permissions of a master and of a router."
        },
        mixinStandardHelpOptions = true)
public final class ZoneFolderCommand implements Callable<Integer> {
    private static final int MAX_DAYS = 3650;

    private final Session session;

    @Parameters(paramLabel = "DIR", description = "Output folder. It is created if necessary.")
    private Path root = Path.of("");

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            required = true,
            description = "Kubeconfig of a cluster administrator.")
    private Path kubeconfig = Path.of("");

    @Option(
            names = "--valid-days",
            paramLabel = "DAYS",
            defaultValue = "90",
            description =
                    "Requested lifetime of the tokens in days. The cluster may shorten it (default: ${DEFAULT-VALUE}).")
    private int validDays;

    public ZoneFolderCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        if (validDays < 1 || validDays > MAX_DAYS) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION,
                    "--valid-days is " + validDays + ".",
                    "the accepted value is 1 to " + MAX_DAYS);
        }
        ZoneFolder folder = new ZoneFolder(root.toAbsolutePath());
        if (Files.exists(folder.zoneJson())) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION,
                    "'" + root + "' is the folder of a zone on this machine.",
                    List.of("it has a " + folder.zoneJson().getFileName()),
                    List.of("choose another folder"));
        }
        new Cluster(kubeconfig).administer(client -> write(client, folder));
        return 0;
    }

    private void write(KubernetesClient client, ZoneFolder folder) {
        try {
            Instant expires = new OutsideFolder(folder).write(client, kubeconfig, Duration.ofDays(validDays));
            session.console().done("wrote  " + folder.root() + "; its tokens are valid until " + expires);
            session.console()
                    .progress("  statemesh run controllers --kubeconfig " + ControllersProgram.kubeconfig(folder));
            session.console().progress("  statemesh run ingress --config " + IngressProgram.config(folder));
            session.console().progress("  statemesh apps list --data " + folder.root());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
