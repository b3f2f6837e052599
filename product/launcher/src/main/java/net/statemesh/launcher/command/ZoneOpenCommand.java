// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.OpenTerms;
import net.statemesh.cli.Session;
import net.statemesh.cli.billing.BillingApi;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.cli.output.Console;
import net.statemesh.client.Amounts;
import net.statemesh.client.ChainClient;
import net.statemesh.client.ChainState;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.contracts.RegistryEntry;
import net.statemesh.join.protocol.EnrollmentEndpoint;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.OwnChain;
import net.statemesh.launcher.control.ZoneOpening;
import net.statemesh.launcher.folder.ChainRecord;
import net.statemesh.launcher.folder.Engine;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.person.StepReporter;
import net.statemesh.launcher.person.Typed;
import net.statemesh.launcher.power.NamespaceMachine;
import net.statemesh.payments.contract.Pot;
import net.statemesh.validator.NetworkFiles;
import net.statemesh.validator.genesis.NetworkAccess;
import net.statemesh.validator.genesis.NetworkFile;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code statemesh zone open}. */
@Command(
        description =
                "Any machine that locks a bond can then join on probation, and runs only the pods of projects that allow it. Run the command again to change the terms.",
        mixinStandardHelpOptions = true)
public final class ZoneOpenCommand implements Callable<Integer> {
    private static final Duration BILLING_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration PUBLICATION_TIMEOUT = Duration.ofMinutes(2);

    private final Session session;

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "Where to write the network file for operators (default: ZONE.network.json).")
    private @Nullable Path file;

    @Option(
            names = "--rpc",
            paramLabel = "URL",
            description =
                    "JSON-RPC URL of the chain for joining machines. Repeatable (default: the network's, and that of the zone's console).")
    private List<String> rpc = new ArrayList<>();

    @Mixin
    private final OpenTermsOptions options = new OpenTermsOptions();

    @Spec
    private CommandSpec command = CommandSpec.create();

    public ZoneOpenCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        OpenTerms _ = options.over(OpenTerms.DEFAULT);
        RootOnly.require(session, command, "only root can read the files of a control machine.");
        ZoneFolder folder = ZoneChoice.ofAnyKind(session);
        ZoneFolder control = controlFolder(folder);
        String zone = ControlMachine.read(control).settings().name();
        ChainClient chain = new ChainClient(
                ChainRecord.in(folder).orElseThrow(ZoneOpening::unsupported).rpc());
        Path target = file == null ? Path.of(zone + ".network.json") : file;
        Console console = session.console();
        requireHoldback(folder);
        new Cluster(folder.kubeconfig()).administer(client -> {
            ZoneOpening opening = new ZoneOpening(client);
            ZoneSettings settings = opening.requireSupported();
            ChainState.at(chain).requireBonds();
            opening.requireUpgradedNodes();
            OpenTerms terms = options.over(opening.terms().orElse(OpenTerms.DEFAULT));
            NetworkAccess access = access(control, settings);
            NetworkFiles.write(target, NetworkFile.read(control.network()), access);
            console.done(target + " leads operators to the chain at " + String.join(", ", access.rpc()));
            opening.store(terms);
            console.done(
                    zone + " accepts up to " + terms.maxNodes() + " machines (" + terms.maxPerOwner() + " per owner, "
                            + terms.maxPerSubnet() + " per subnet) for a bond of " + Amounts.text(terms.bondWei()));
            if (!OwnChain.hasFullNodes(settings)) {
                console.progress(
                        "  ! the zone's own chain has a faucet, so bonds and stakes cost nothing; use a shared network for a public zone");
            }
        });
        awaitPublication(chain, zone);
        console.done("the chain lists the zone as open; publish " + target + ", which holds no secret");
        console.result("sudo statemesh node join " + zone + " --network "
                + Typed.quoted(String.valueOf(target.getFileName())) + " --operator-key operator.key");
        return 0;
    }

    private void requireHoldback(ZoneFolder folder) throws InterruptedException {
        try (ApiClient api = new ApiClient(Kubeconfig.read(folder.kubeconfig()));
                BillingApi billing = BillingApi.find(api).orElse(null)) {
            if (billing != null) {
                requireHoldback(
                        () -> Pot.parse(billing.get("/payments/pot").toString()),
                        StepReporter.on(session.console()),
                        BILLING_TIMEOUT);
            }
        }
    }

    /** It waits, because the billing service of a new zone names its pot only after it has reached the chain. */
    static void requireHoldback(Supplier<Pot> pot, StepReporter steps, Duration timeout) throws InterruptedException {
        Optional<String> missing = steps.await("billing", timeout, () -> {
            try {
                if (pot.get().version() > 1) {
                    return Optional.empty();
                }
            } catch (StateMeshException e) {
                return Optional.of(e.sentence());
            }
            throw new StateMeshException(
                    ClusterErrors.UPGRADE_REFUSED,
                    "the zone cannot be opened while billing uses a first-version pot, which cannot hold earnings back.",
                    "migrate with the key of the pot's owner, and wait one billing period: statemesh settlement migrate --key FILE");
        });
        if (missing.isPresent()) {
            throw new StateMeshException(
                    ClusterErrors.NOT_READY,
                    "the version of the zone's pot cannot be checked; nothing was changed.",
                    List.of(missing.get()),
                    List.of("statemesh logs billing"));
        }
    }

    /** The control machine of a local zone keeps its files inside the zone folder. */
    private static ZoneFolder controlFolder(ZoneFolder folder) throws IOException {
        if (ControlMachine.isIn(folder)) {
            return folder;
        }
        if (!Files.exists(folder.node(Engine.CONTROL_MACHINE))) {
            throw ZoneOpening.unsupported();
        }
        return new ZoneFolder(
                NamespaceMachine.named(folder, Engine.CONTROL_MACHINE).onHost(ControlMachine.FOLDER));
    }

    private NetworkAccess access(ZoneFolder control, ZoneSettings zone) {
        NetworkAccess access = NetworkFile.readAccess(control.network());
        String ofConsole = zone.httpsUrl(ConsoleNames.host(zone)) + "/api/rpc";
        try {
            return access.withRpc(
                    rpc.isEmpty()
                            ? Stream.concat(access.rpc().stream(), Stream.of(ofConsole))
                                    .distinct()
                                    .toList()
                            : rpc);
        } catch (IllegalArgumentException e) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION,
                    "--rpc is not accepted: " + e.getMessage() + ".",
                    "statemesh zone open --help");
        }
    }

    private void awaitPublication(ChainClient chain, String zone) throws InterruptedException {
        Optional<String> missing = StepReporter.on(session.console()).await("chain", PUBLICATION_TIMEOUT, () -> {
            try {
                return ChainState.at(chain)
                                .registry()
                                .find(RegistryEntry.Kind.ZONE, zone)
                                .flatMap(entry -> EnrollmentEndpoint.in(entry.endpoints()))
                                .isPresent()
                        ? Optional.empty()
                        : Optional.of("the registry does not list the enrollment service yet");
            } catch (StateMeshException e) {
                return Optional.of(e.sentence());
            }
        });
        if (missing.isPresent()) {
            throw new StateMeshException(
                    ClusterErrors.NOT_READY,
                    "the zone is open, but operators cannot find it on the chain yet.",
                    List.of(missing.get()),
                    List.of(
                            "on a shared network, check that the zone's delegate can pay for gas",
                            "statemesh logs master"));
        }
    }
}
