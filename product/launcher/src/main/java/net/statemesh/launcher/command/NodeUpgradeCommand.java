// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.cli.Session;
import net.statemesh.launcher.join.NodeUpgrade;
import net.statemesh.launcher.upgrade.UpgradeProcess;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code statemesh node upgrade}. */
@Command(
        description =
                "Waits for this machine's turn, installs the control machines' release from the package source if necessary, and restarts the changed services. Pods keep running.",
        mixinStandardHelpOptions = true)
public final class NodeUpgradeCommand implements Callable<Integer> {
    private final Session session;

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Option(
            names = "--binaries",
            paramLabel = "DIR",
            description =
                    "Folder with the kubelet and a SHA256SUMS file, also for later upgrades (default: the previous folder, or the pinned release).")
    private @Nullable Path binaries;

    @Option(names = "--no-install", description = "Fail if system packages are missing instead of installing them.")
    private boolean noInstall;

    @Option(
            names = "--force",
            description = "Do not wait for the turn. This can pause volumes and interrupt applications.")
    private boolean force;

    @Option(names = "--follow", hidden = true, description = "Marks an upgrade that a service has started.")
    private boolean follows;

    @Option(
            names = UpgradeProcess.CONTINUE,
            hidden = true,
            description = "Continues the upgrade that has installed this release.")
    private boolean isContinued;

    @Mixin
    private final StepTimeout timeout = new StepTimeout();

    public NodeUpgradeCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        RootOnly.require(session, command, "only root can upgrade the services of a node.");
        List<String> continuation = new ArrayList<>(List.of("node", "upgrade"));
        continuation.addAll(GivenOptions.among(command, "--no-install", "--follow", "--timeout"));
        NodeUpgrade.Options options = new NodeUpgrade.Options(
                binaries == null ? "" : binaries.toAbsolutePath().toString(), !noInstall, force, follows, continuation);
        try (Closeable _ = isContinued ? null : UpgradeProcess.lock()) {
            return new NodeUpgrade(options, timeout.steps(session)).run(isContinued);
        }
    }
}
