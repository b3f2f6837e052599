// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.upgrade;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.component.Product;
import net.statemesh.launcher.process.Command;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.LockFile;
import net.statemesh.machine.SystemProgram;

/** Runs an upgrade outside the services that it restarts, and hands it over to the release that it installs. */
public final class UpgradeProcess {
    /** Every later release must accept this option, and the others that {@link #installAndContinue} receives. */
    public static final String CONTINUE = "--continue";

    public static final String LOG = "journalctl -u statemesh-upgrade";

    private static final Path LOCK = Path.of("/run/statemesh-upgrade.lock");
    private static final Duration LIMIT = Duration.ofHours(6);
    private static final int APT_FAILED = 100;
    private static final int WRITABLE_BY_OTHERS = 0b10;

    /** One shell runs both steps, because a JVM may be unable to start programs once its runtime has been replaced. */
    private static final String INSTALL = """
            (
              export DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 STATEMESH_UPGRADE=1
              trap '' HUP
              dpkg --force-confold --configure --pending
              apt-get -y -qq --reinstall --no-remove --no-install-recommends -o DPkg::Lock::Timeout=600 -o DPkg::Options::=--force-confold install "$0"
            ) >"$0.log" 2>&1 || exit 100
            rm -f "$0"
            exec "$@"
            """;

    private UpgradeProcess() {}

    public static Closeable lock() throws IOException {
        return LockFile.take(
                LOCK,
                () -> new StateMeshException(
                        LauncherErrors.ZONE_BUSY, "an upgrade is already running on this machine.", LOG),
                PosixFilePermissions.asFileAttribute(AtomicFile.OWNER_ONLY));
    }

    public static boolean isRunning() throws IOException {
        try (Closeable _ = lock()) {
            return false;
        } catch (StateMeshException _) {
            return true;
        }
    }

    /** Starts {@code statemesh ARGUMENTS} as a transient unit, unless that unit is running. */
    public static void start(String... arguments) {
        if (!Command.attempt(List.of("systemctl", "is-active", "statemesh-upgrade"))
                .succeeded()) {
            List<String> command = new ArrayList<>(List.of(
                    "systemd-run",
                    "--unit=statemesh-upgrade",
                    "--description=StateMesh upgrade",
                    "--collect",
                    "--setenv=HOME=/root",
                    executable()));
            command.addAll(List.of(arguments));
            Command.run(command);
        }
    }

    /** Installs a package, runs its {@code statemesh ARGUMENTS --continue}, and returns that command's exit code. */
    public static int installAndContinue(Path file, List<String> arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("sh", "-c", INSTALL, file.toString(), executable()));
        command.addAll(arguments);
        command.add(CONTINUE);
        int exitCode = SystemProgram.of(new ProcessBuilder(command)
                        .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                        .redirectError(ProcessBuilder.Redirect.INHERIT))
                .limit(LIMIT)
                .run()
                .exitCode();
        if (exitCode == APT_FAILED) {
            Path log = Path.of(file + ".log");
            throw new StateMeshException(
                    ClusterErrors.PACKAGE_UNAVAILABLE,
                    "apt-get could not install " + file.getFileName() + ".",
                    Files.readAllLines(log, StandardCharsets.ISO_8859_1).stream()
                            .filter(line -> line.startsWith("E:"))
                            .toList(),
                    List.of("read " + log + ", then run the command again"));
        }
        return exitCode;
    }

    /** An unattended upgrade runs the folder's programs as root, and any user could create a missing folder under /tmp. */
    public static void requireOwnedByRoot(Path folder) throws IOException {
        if (!Files.isDirectory(folder)
                || !Files.getAttribute(folder, "unix:uid", LinkOption.NOFOLLOW_LINKS)
                        .equals(0)
                || ((int) Files.getAttribute(folder, "unix:mode") & WRITABLE_BY_OTHERS) != 0) {
            throw new StateMeshException(
                    ClusterErrors.BINARY_UNAVAILABLE,
                    "the folder " + folder + " is missing, does not belong to root, or is writable by all.",
                    "copy the executables there as root");
        }
    }

    /** Returns a failure as one line for the zone's records. */
    public static String reason(Exception failure) {
        return failure instanceof StateMeshException known
                ? known.sentence()
                        + (known.evidence().isEmpty()
                                ? ""
                                : " " + known.evidence().getLast())
                : failure.toString();
    }

    private static String executable() {
        return Product.running().root().resolve("bin/statemesh").toString();
    }
}
