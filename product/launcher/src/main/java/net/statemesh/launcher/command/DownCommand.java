// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.ZoneContext;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.down.Down;
import net.statemesh.launcher.down.Purge;
import net.statemesh.launcher.folder.RegionRecord;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.trust.Trust;
import net.statemesh.launcher.trust.TrustResult;
import net.statemesh.launcher.up.ZoneLock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code statemesh down}. */
@Command(mixinStandardHelpOptions = true)
public final class DownCommand implements Callable<Integer> {
    private static final long MAX_GRACE_SECONDS = 3600;
    private final Session session;

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Option(names = "--purge", description = "Also delete the zone and all its data.")
    private boolean purge;

    @Option(
            names = "--grace",
            paramLabel = "SECONDS",
            description = "Seconds that containers get to exit before they are killed (default: ${DEFAULT-VALUE}).",
            defaultValue = "30")
    private long graceSeconds;

    @Option(names = "--yes", description = "Do not ask for confirmation.")
    private boolean yes;

    public DownCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws Exception {
        RootOnly.require(session, command);
        ZoneFolder folder = ZoneChoice.existing(session);
        Purge.requireZone(folder);
        if (graceSeconds < 0 || graceSeconds > MAX_GRACE_SECONDS) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION,
                    "--grace is " + graceSeconds + ".",
                    "the accepted value is 0 to " + MAX_GRACE_SECONDS);
        }
        List<ZoneFolder> zones = RegionRecord.withDependents(folder);
        if (purge && !yes) {
            confirm(zones.stream().map(zone -> zone.root().toString()).collect(Collectors.joining(" and ")));
        }
        for (ZoneFolder zone : zones) {
            stop(zone);
        }
        return 0;
    }

    private void stop(ZoneFolder folder) throws IOException {
        try (ZoneLock _ = ZoneLock.take(folder)) {
            new Down(folder, Duration.ofSeconds(graceSeconds)).run();
            session.console().done("stopped the zone in " + folder.root());
            if (purge) {
                purge(folder);
            }
        }
    }

    private void purge(ZoneFolder folder) throws IOException {
        distrust(folder);
        List<String> foreign = Purge.run(folder);
        ZoneContext.forgetZone(session.environment().home(), folder.root());
        session.console()
                .done(
                        foreign.isEmpty()
                                ? "removed " + folder.root()
                                : "removed the zone; " + folder.root() + " is kept because it also holds "
                                        + String.join(", ", foreign));
    }

    /** Whoever finds the keys of a zone that is gone can do nothing with them. */
    private void distrust(ZoneFolder folder) throws IOException {
        if (!Files.exists(folder.caCertificate())) {
            return;
        }
        try {
            new Trust(folder.caCertificate(), session.environment())
                    .remove().places().stream()
                            .filter(place -> place.state() == TrustResult.State.REMOVED)
                            .forEach(place -> session.console().done("no longer trusted by " + place.readers()));
        } catch (StateMeshException e) {
            session.console().progress("  ! the zone's CA could not be removed from the trust stores: " + e.sentence());
        }
    }

    private void confirm(String folders) throws IOException {
        String answer = "";
        if (session.environment().inIsTerminal()) {
            session.environment()
                    .err()
                    .print("Remove everything in " + folders + ", including the data of its applications? [y/N] ");
            session.environment().err().flush();
            answer = new BufferedReader(
                            new InputStreamReader(session.environment().in(), StandardCharsets.UTF_8))
                    .readLine();
        }
        if (answer == null || !answer.strip().equalsIgnoreCase("y")) {
            throw new StateMeshException(
                    LauncherErrors.NOT_CONFIRMED,
                    "nothing was removed: --purge was not confirmed.",
                    "statemesh down --purge --yes");
        }
    }
}
