// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import net.statemesh.cli.Session;
import net.statemesh.cli.ZoneContext;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.launcher.console.ZoneConsole;
import net.statemesh.launcher.folder.Engine;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.person.CurrentZone;
import net.statemesh.launcher.person.Person;
import net.statemesh.launcher.person.Surroundings;
import net.statemesh.launcher.person.Typed;
import net.statemesh.launcher.region.LocalRegion;
import net.statemesh.launcher.up.Progress;
import net.statemesh.launcher.up.Up;
import net.statemesh.launcher.up.UpOptions;
import net.statemesh.launcher.up.UpResult;
import net.statemesh.validator.genesis.ElectionRules;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code statemesh up}. */
@Command(mixinStandardHelpOptions = true)
public final class UpCommand implements Callable<Integer> {
    private final Session session;

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Option(names = "--zone", paramLabel = "NAME", description = "Name of the zone (default: local-1).")
    private @Nullable String zone;

    @Option(
            names = "--engine",
            paramLabel = "ENGINE",
            description =
                    "embedded, or kubernetes for upstream Kubernetes and the mesh as in production (default: the zone's current engine; embedded for a new zone).")
    private @Nullable Engine engine;

    @Option(
            names = "--binaries",
            paramLabel = "DIR",
            description =
                    "With --engine kubernetes: folder with the upstream executables and a SHA256SUMS file (default: download the pinned releases).")
    private @Nullable Path binaries;

    @Option(
            names = "--zones",
            paramLabel = "N",
            description =
                    "Number of zones, which form one region on one chain. Each has --nodes nodes, and a folder beside the first (default: 1).")
    private @Nullable Integer zones;

    @Option(names = "--nodes", paramLabel = "N", description = "Number of virtual nodes (default: 3).")
    private @Nullable Integer nodes;

    @Option(
            names = "--operators",
            paramLabel = "NAME",
            split = ",",
            description =
                    "Operators to assign the virtual nodes to, in round-robin order. The nodes of one operator form a failure domain"
                            + " (default: local).")
    private List<String> operators = new ArrayList<>();

    @Option(names = "--https-port", paramLabel = "PORT", description = "HTTPS port of the router (default: 8443).")
    private @Nullable Integer httpsPort;

    @Option(names = "--http-port", paramLabel = "PORT", description = "HTTP port of the router (default: 8080).")
    private @Nullable Integer httpPort;

    @Option(
            names = "--validators",
            paramLabel = "N",
            description =
                    "Number of validators of the zone's chain; 0 runs no chain. With --engine kubernetes, they get their own machines (default: 1, beside the control plane).")
    private @Nullable Integer validators;

    @Option(
            names = "--elections",
            negatable = true,
            description =
                    "Schedule pods only on nodes that the chain elects by their Time Towers (default: the zone's current setting; on for a new chain).")
    private @Nullable Boolean elections;

    @Option(
            names = "--domain",
            paramLabel = "DOMAIN",
            description =
                    "Parent domain of generated host names, which have the form APP-ID.ZONE.DOMAIN (default: statemesh.localhost).")
    private @Nullable String domain;

    @Option(
            names = "--allow-unisolated",
            negatable = true,
            description =
                    "Let a node that cannot enforce network policies run the pods of all projects, which can then reach each other."
                            + " Otherwise such a node runs one project only (default: the zone's current setting; off for a new zone).")
    private @Nullable Boolean allowUnisolated;

    @Option(
            names = "--election-rules",
            paramLabel = "RULES",
            description =
                    "tolerant keeps a node elected with one proof in an epoch, and strict needs more than half of the epoch without a gap, as in production. It cannot be changed later (default: tolerant).")
    private @Nullable ElectionRules electionRules;

    @Mixin
    private final AlertDelayOption alertDelay = new AlertDelayOption();

    @Mixin
    private final EdgeOptions edge = new EdgeOptions();

    @Mixin
    private final BillingOptions billing = new BillingOptions();

    @Option(names = "--detach", description = "Return once the zone is ready and leave it running in the background.")
    private boolean detach;

    @Option(names = "--bridge", description = "Add a second chain with a test token, and a stablecoin bridge to it.")
    private boolean bridge;

    @Option(names = "--bare", description = "Do not deploy the example application.")
    private boolean bare;

    @Option(names = "--no-install", description = "Fail if system packages are missing instead of installing them.")
    private boolean noInstall;

    @Mixin
    private final OutputOption output = new OutputOption();

    public UpCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws Exception {
        ZoneFolder folder = ZoneChoice.toStart(session, zone);
        Progress progress = new Progress(session.console(), System::nanoTime);
        Up up = new Up(
                folder, options(), billing.given(Optional.empty()), progress, Clock.systemUTC(), session.environment());
        up.check();
        boolean onKubernetes = (engine == null ? Engine.of(folder) : engine) == Engine.KUBERNETES;
        if (onKubernetes) {
            InapplicableOptions.reject(command, "--engine kubernetes", "--allow-unisolated", "--billing-database");
            CommandSpec.forAnnotatedObject(new EdgeOptions())
                    .options()
                    .forEach(
                            option -> InapplicableOptions.reject(command, "--engine kubernetes", option.longestName()));
        } else {
            InapplicableOptions.reject(command, "the embedded engine", "--binaries", AlertDelayOption.NAME);
        }
        Optional<LocalRegion> planned = plan(up, folder, progress);
        RootOnly.require(session, command);
        BiFunction<ZoneFolder, UpOptions, Up> starter = (each, own) ->
                new Up(each, own, billing.given(Optional.empty()), progress, Clock.systemUTC(), session.environment());
        LocalRegion.Result region = planned.isEmpty()
                ? null
                : onKubernetes
                        ? planned.get().startOnKubernetes(bridge, Optional.ofNullable(binaries), starter)
                        : planned.get().start(bridge, starter);
        UpResult result = region != null
                ? region.first()
                : onKubernetes ? up.runOnKubernetes(Optional.ofNullable(binaries)) : up.run();
        choose(folder);
        Typed typed = Typed.by(session.environment().variables());
        if (region != null && output.format().isDocument()) {
            session.console().result(Documents.render(output.format(), region));
        } else {
            new UpPage(session.console(), typed).print(output.format(), result, ZoneConsole.url(ZoneRecord.in(folder)));
        }
        if (!detach) {
            new Foreground(folder, session, typed).watch();
        }
        return 0;
    }

    /** Planning reads the zone's files. An ordinary user who cannot read them learns that the command needs root. */
    private Optional<LocalRegion> plan(Up up, ZoneFolder folder, Progress progress) throws IOException {
        try {
            Optional<LocalRegion> region = LocalRegion.plan(session, folder, optional(zones), options(), progress);
            if (region.isPresent()) {
                InapplicableOptions.reject(command, "several zones", "--billing-database");
            } else if (bridge) {
                up.addBridge();
            }
            return region;
        } catch (IOException | UncheckedIOException e) {
            RootOnly.require(session, command);
            throw e;
        }
    }

    /** Commands go to this zone from now on; where they did already, they stay in the project that was chosen. */
    private void choose(ZoneFolder folder) throws IOException {
        Path home = session.environment().home();
        if (!CurrentZone.in(home).equals(Optional.of(folder.root()))) {
            ZoneContext.useZone(home, folder.root());
        }
        Optional<Person> person = Person.behindRoot(session.environment().variables());
        if (person.isPresent()) {
            Surroundings.giveChoices(person.get(), home);
        }
    }

    private UpOptions options() {
        return new UpOptions(
                zone == null ? ZoneChoice.DEFAULT_ZONE : zone,
                optional(nodes),
                operators,
                optional(httpsPort),
                optional(httpPort),
                optional(validators),
                !noInstall,
                bare,
                Optional.ofNullable(elections),
                Optional.ofNullable(domain),
                edge.given(),
                Optional.ofNullable(allowUnisolated),
                Optional.ofNullable(electionRules),
                alertDelay.given());
    }

    private static OptionalInt optional(@Nullable Integer value) {
        return value == null ? OptionalInt.empty() : OptionalInt.of(value);
    }
}
