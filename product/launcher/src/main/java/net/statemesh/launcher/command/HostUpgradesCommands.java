// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CommandEntry;
import net.statemesh.cli.Session;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.launcher.component.Product;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.upgrade.PackageSource;
import net.statemesh.launcher.upgrade.UpgradeProcess;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code statemesh host upgrades}: the package source of this machine. */
final class HostUpgradesCommands {
    private static final String ROOT_ONLY = "only root can choose the package source of a machine.";

    private HostUpgradesCommands() {}

    static CommandEntry entry() {
        return CommandEntry.group(
                "upgrades",
                "Let this machine follow the upgrades of its zone.",
                CommandEntry.leaf("enable", "Set the package source, and turn automatic upgrades on.", Enable::new),
                CommandEntry.leaf(
                        "disable", "Remove the package source, and turn automatic upgrades off.", Disable::new));
    }

    @Command(
            description =
                    "The zone chooses the time and the version. The machine installs only newer packages that this key has signed.",
            mixinStandardHelpOptions = true)
    static final class Enable implements Callable<Integer> {
        private final Session session;

        @Spec
        private CommandSpec command = CommandSpec.create();

        @Option(
                names = "--source",
                paramLabel = "URL",
                required = true,
                description = "The https:, http: or file: URL of a flat apt repository.")
        private String source = "";

        @Option(
                names = "--key",
                paramLabel = "FILE",
                required = true,
                description = "The public OpenPGP key that signs the repository.")
        private Path key = Path.of("");

        Enable(Session session) {
            this.session = session;
        }

        @Override
        public Integer call() throws IOException {
            RootOnly.require(session, command, ROOT_ONLY);
            PackageSource chosen = PackageSource.of(source, key);
            if (!Host.hasSystemd() || Files.notExists(Product.running().root().resolve("release"))) {
                throw new StateMeshException(
                        ClusterErrors.UPGRADE_REFUSED,
                        "automatic upgrades need systemd and the Debian package of StateMesh.",
                        "upgrade this machine by hand");
            }
            try (Closeable _ = UpgradeProcess.lock()) {
                chosen.verify(PackageSource.WORK);
                JsonFile.write(PackageSource.FILE, chosen);
            }
            session.console().done("this machine follows its zone with packages from " + source);
            return 0;
        }
    }

    @Command(description = "An upgrade that has begun still finishes.", mixinStandardHelpOptions = true)
    static final class Disable implements Callable<Integer> {
        private final Session session;

        @Spec
        private CommandSpec command = CommandSpec.create();

        Disable(Session session) {
            this.session = session;
        }

        @Override
        public Integer call() throws IOException {
            RootOnly.require(session, command, ROOT_ONLY);
            Files.deleteIfExists(PackageSource.FILE);
            session.console().done("this machine no longer upgrades its package");
            return 0;
        }
    }
}
