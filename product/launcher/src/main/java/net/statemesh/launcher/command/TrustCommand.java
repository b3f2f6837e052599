// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.trust.Trust;
import net.statemesh.launcher.trust.TrustResult;
import net.statemesh.launcher.trust.TrustResult.Place;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code statemesh trust}: exit code 0 unless a place could not be changed, then 2. */
@Command(
        description = {
            "Adds the zone's public CA to Chrome, Chromium, Edge and Firefox.",
            "A name constraint limits the CA to the zone's domain. Java ignores it, so the CA stays out of the system store, which Java reads."
        },
        mixinStandardHelpOptions = true)
public final class TrustCommand implements Callable<Integer> {
    private static final int NOT_EVERYWHERE = 2;

    private final Session session;

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Option(names = "--zone", paramLabel = "NAME", description = "Name of the zone (default: the current one).")
    private @Nullable String zone;

    @Option(names = "--remove", description = "Remove the CA from the trust stores.")
    private boolean remove;

    @Option(
            names = "--system",
            description =
                    "Also add the CA to the system store, for curl and other programs. Java programs then accept it for any site. Needs root.")
    private boolean system;

    @Mixin
    private final OutputOption output = new OutputOption();

    public TrustCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws Exception {
        ZoneFolder folder = zone == null ? ZoneChoice.ofAnyKind(session) : ZoneChoice.toStart(session, zone);
        Trust trust = new Trust(folder.caCertificate(), session.environment());
        TrustResult result = remove ? trust.remove() : trust.add(system);
        if (!remove && result.places().isEmpty()) {
            throw new StateMeshException(
                    LauncherErrors.NOT_TRUSTED,
                    "no trust store could be changed.",
                    List.of("this needs the package " + result.missingPackage()
                            + ", which the command installs when it runs as root"),
                    List.of(
                            RootOnly.typed(session, command),
                            "without a browser: curl --cacert " + folder.caCertificate() + " URL"));
        }
        if (output.format().isDocument()) {
            session.console().result(Documents.render(output.format(), result));
        } else {
            print(result);
        }
        return result.failed() ? NOT_EVERYWHERE : 0;
    }

    private void print(TrustResult result) {
        result.places().forEach(place -> session.console().result(line(place)));
        if (result.needsRoot()) {
            session.console()
                    .progress((system ? "  To add it to" : "  To remove it from") + " the system store: "
                            + RootOnly.typed(session, command));
        }
        if (!remove) {
            session.console()
                    .progress("  The CA is valid for names below " + String.join(", ", result.domains())
                            + (system ? ", but Java programs accept it for any site." : " and for no other site.")
                            + " Restart any open browsers.");
        }
    }

    private static String line(Place place) {
        return switch (place.state()) {
            case ADDED -> "  ✓ " + place.readers() + " trust it now: " + place.path();
            case REMOVED -> "  ✓ " + place.readers() + " no longer trust it: " + place.path();
            case UNCHANGED -> "  = " + place.readers() + " as before: " + place.path();
            case FAILED -> "  ✗ " + place.readers() + ": " + place.path() + " could not be changed: " + place.reason();
        };
    }
}
