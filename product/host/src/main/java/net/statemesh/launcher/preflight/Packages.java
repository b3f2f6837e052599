// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.preflight;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.process.Command;

/** The packages of this machine. */
public final class Packages {
    /** Two apt-get at a time refuse each other; zones that start together on a new machine wait for each other here. */
    private static final String PACKAGE_DATABASE = "/var/lib/dpkg";

    /** Slow machines and slow lines; apt-get must not be cut off half way. */
    private static final Duration INSTALL_TIMEOUT = Duration.ofMinutes(30);

    private static final int EVIDENCE_LINES = 8;

    private final String searchPath;

    /**
     * Looks for programs.
     *
     * @param searchPath as in the environment variable PATH
     */
    public Packages(String searchPath) {
        this.searchPath = searchPath;
    }

    public List<RequiredPackage> missing() {
        return missing(RequiredPackage.ALL);
    }

    public List<RequiredPackage> missing(List<RequiredPackage> wanted) {
        return wanted.stream()
                .filter(required -> !required.missing(searchPath).isEmpty())
                .toList();
    }

    /** {@link LauncherErrors#PACKAGES_MISSING} that lists them, for those who install by themselves. */
    public StateMeshException refusal(List<RequiredPackage> missing) {
        String names =
                String.join(" ", missing.stream().map(RequiredPackage::name).toList());
        return new StateMeshException(
                LauncherErrors.PACKAGES_MISSING,
                "packages are missing: " + names + ".",
                missing.stream()
                        .map(required -> required.name() + ": no " + String.join(", ", required.missing(searchPath))
                                + " in "
                                + (required.folders().isEmpty()
                                        ? "PATH (" + searchPath + ")"
                                        : String.join(", ", required.folders())))
                        .toList(),
                List.of("apt-get install -y --no-install-recommends " + names, "or leave out --no-install"));
    }

    /** {@link #install(List, Consumer)} without a word. */
    public void install(List<RequiredPackage> missing) {
        install(missing, _ -> {});
    }

    /**
     * Installs them with apt-get; {@link LauncherErrors#INSTALL_FAILED} when that does not bring every program.
     *
     * @param waiting is told for whom this waits
     */
    public void install(List<RequiredPackage> missing, Consumer<String> waiting) {
        if (!Command.attempt(List.of("apt-get", "--version")).succeeded()) {
            throw refusal(missing);
        }
        List<String> names = missing.stream().map(RequiredPackage::name).toList();
        Command.Result result;
        try (RegistryService _ = RegistryService.keptOff(names);
                PostgresCluster _ = PostgresCluster.prevented(names)) {
            result = apt(waiting, "install", names);
            if (!result.succeeded()) {
                apt(waiting, "update", List.of());
                result = apt(waiting, "install", names);
            }
        }
        if (!result.succeeded() || !missing(missing).isEmpty()) {
            List<String> lines = result.output().lines().toList();
            throw new StateMeshException(
                    LauncherErrors.INSTALL_FAILED,
                    "apt-get could not install " + String.join(" ", names) + ".",
                    lines.subList(Math.max(0, lines.size() - EVIDENCE_LINES), lines.size()),
                    List.of("apt-get update && apt-get install " + String.join(" ", names)));
        }
        // a zone works without these, so their failure is none
        if (!LocalhostNames.areKnown()) {
            apt(waiting, "install", List.of(LocalhostNames.PACKAGE));
        }
        if (!RequiredPackage.isOnPath("nft", searchPath)) {
            apt(waiting, "install", List.of("nftables")); // pods' way to the Internet
        }
    }

    private static Command.Result apt(Consumer<String> waiting, String verb, List<String> names) {
        PackageLock.await(PackageLock.FILES, waiting);
        List<String> command = new ArrayList<>(List.of(
                "env",
                "DEBIAN_FRONTEND=noninteractive",
                // Ubuntu restarts services of the user after each installation
                "NEEDRESTART_SUSPEND=1",
                "flock",
                PACKAGE_DATABASE,
                "apt-get",
                "-y",
                "-qq",
                "-o",
                "DPkg::Lock::Timeout=" + INSTALL_TIMEOUT.toSeconds(),
                "--no-install-recommends",
                verb));
        command.addAll(names);
        return Command.attempt(command, INSTALL_TIMEOUT);
    }

    /** Name and version of the packages that matter most, for the progress line. */
    public static List<String> versions(List<String> names) {
        List<String> command = new ArrayList<>(List.of("dpkg-query", "-W", "-f", "${Package} ${Version}\\n"));
        command.addAll(names);
        // 1.6.20~ds1-1+deb12u3 → 1.6.20
        return Command.attempt(command)
                .output()
                .lines()
                .filter(line -> line.matches("[a-z0-9.+-]+ \\d.*"))
                .map(line -> line.replaceFirst("( (?:\\d+:)?[0-9.]*[0-9]).*", "$1"))
                .toList();
    }
}
