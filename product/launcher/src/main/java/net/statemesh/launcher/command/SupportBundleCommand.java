// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.support.SupportBundle;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code statemesh support-bundle}. */
@Command(
        description = "The archive has no keys, Secrets, configuration files or logs of applications.",
        mixinStandardHelpOptions = true)
public final class SupportBundleCommand implements Callable<Integer> {
    private final Session session;

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Parameters(paramLabel = "FILE", arity = "0..1", description = "The new archive (default: ${DEFAULT-VALUE}).")
    private Path file = Path.of("statemesh-support.tar.gz");

    public SupportBundleCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws IOException {
        Path target = file.toAbsolutePath();
        Path folder = target.resolveSibling("");
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)
                || !Files.isDirectory(folder)
                || !Files.isWritable(folder)) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION,
                    "FILE is '" + file + "', which exists or cannot be created.",
                    "name a new file in a folder that you can write to");
        }
        SupportBundle bundle = SupportBundle.of(ZoneChoice.toCheck(session, command));
        bundle.write(target);
        bundle.omissions().forEach(omission -> session.console().progress("  ! left out " + omission));
        session.console().done("wrote " + target + "; it names projects and addresses, so read it before you share it");
        return 0;
    }
}
