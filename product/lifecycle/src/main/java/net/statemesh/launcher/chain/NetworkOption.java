// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.chain;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.statemesh.cli.Session;
import net.statemesh.cli.chain.RegistryAccount;
import net.statemesh.client.ChainClient;
import net.statemesh.client.ChainState;
import net.statemesh.contracts.RegistryEntry;
import net.statemesh.directory.ZoneRegistry;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.launcher.billing.BillingChoice;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.ControlRecord;
import net.statemesh.launcher.control.MachineSetup;
import net.statemesh.launcher.control.OwnChain;
import net.statemesh.launcher.control.ZoneCreation;
import net.statemesh.launcher.down.Folders;
import net.statemesh.launcher.folder.BillingRecord;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.process.Command;
import net.statemesh.launcher.region.RegionOptions;
import net.statemesh.machine.AtomicFile;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Transactor;
import net.statemesh.validator.node.ValidatorNode;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Mixin of {@code zone create}: registers the zone on a shared network, delegates its admissions, and opens its pot. */
public final class NetworkOption {
    /** Beside the zone folder. It keeps the verified blocks if the command is refused or interrupted. */
    private static final String SYNC_FOLDER = "chain-sync";

    @Option(
            names = "--network",
            paramLabel = "FILE",
            description =
                    "Network file of a shared chain. The zone runs its own full nodes, registers itself with --key, admits its nodes, and is billed.")
    private @Nullable Path file;

    @Mixin
    private final RegionOptions region = new RegionOptions();

    /** What the command is to create once the chain knows the zone. */
    public record Plan(ZoneCreation creation, BillingChoice billing) {}

    /** Checks the file, the key, the registry and the machine, and only then changes the chain. */
    public Plan register(Session session, ZoneFolder folder, Plan wanted, MachineSetup setup) throws IOException {
        Optional<ControlMachine> existing =
                ControlMachine.isIn(folder) ? Optional.of(ControlMachine.read(folder)) : Optional.empty();
        boolean isMember = existing.filter(machine -> OwnChain.hasFullNodes(machine.settings()))
                .isPresent();
        if ((file != null || isMember) && wanted.creation().changes().containsKey("chain")) {
            throw SharedNetwork.refused(
                    "--chain and --no-chain are not accepted for a zone of --network, which runs its own full nodes.",
                    "leave out that option");
        }
        if (file == null) {
            return new Plan(
                    region.register(session, folder, wanted.creation(), setup, wanted.billing()), wanted.billing());
        }
        if (existing.isPresent() && !isMember) {
            throw SharedNetwork.refused(
                    "--network is not accepted, because this zone was created without it.",
                    "leave out --network, or create another zone");
        }
        setup.plane().progress().doing("network", "checking " + file);
        SharedNetwork network = SharedNetwork.read(file);
        return existing.isPresent()
                ? update(session, network, existing.get(), wanted, setup)
                : join(session, network, folder, wanted, setup);
    }

    private Plan join(Session session, SharedNetwork network, ZoneFolder folder, Plan wanted, MachineSetup setup)
            throws IOException {
        if (network.description().towers() == null) {
            throw SharedNetwork.refused(
                    "The network in '" + network.file() + "' has no Time Towers, so it cannot elect a zone's nodes.",
                    "use another network");
        }
        SigningKey key = region.key().read(session);
        network.requireReachable();
        Path syncs = folder.root().resolveSibling(SYNC_FOLDER);
        Path synced = syncs.resolve(network.description().chainId() + "-" + network.genesis());
        Plan plan;
        try (InitialSync sync = new InitialSync(network, synced)) {
            ChainClient node = sync.awaitHead(setup.plane().progress());
            RegistryAccount registry = new RegistryAccount(session.quiet(), node, key);
            String zone = wanted.creation().name();
            String name = region.name()
                    .orElseGet(() ->
                            defaultRegion(ZoneRegistry.read(registry.state().requireRegistry()), zone));
            ZoneAccounts accounts = new ZoneAccounts(
                    network,
                    folder,
                    zone,
                    Transactor.shared(new Chain(node::exchange), key),
                    opensPot(wanted.billing(), true));
            BillingChoice billing = accounts.withPot(wanted.billing());
            plan = new Plan(
                    RegionOptions.register(
                            session,
                            folder,
                            wanted.creation().withChain(OwnChain.FULL_NODE),
                            setup,
                            billing,
                            name,
                            registry),
                    billing);
            accounts.open(registry, setup.plane().progress());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
        Path home = new OwnChain(folder).home();
        Folders.deleteTree(home);
        AtomicFile.makeFolder(home);
        // The zone folder may be on another disk, and Files.move does not copy a folder.
        Command.run(List.of("mv", "--", synced.resolve(ValidatorNode.STORE).toString(), home.toString()));
        network.writeTo(folder.network());
        Folders.deleteTree(syncs);
        return plan;
    }

    /** Takes new peers and recoveries from the file. With the owner's key, it also restores the delegation and the gas, and can open the pot. */
    private Plan update(Session session, SharedNetwork network, ControlMachine machine, Plan wanted, MachineSetup setup)
            throws IOException {
        ZoneFolder folder = machine.folder();
        network.requireSameAs(folder.network());
        if (network.access().peers().isEmpty()) {
            throw SharedNetwork.refused(
                    "'" + network.file() + "' lists no peers, so the zone would lose the network.",
                    "pass the network's latest file");
        }
        wanted.creation().check(folder, setup, wanted.billing());
        BillingChoice billing = wanted.billing();
        if (region.key().isNamed() && machine.record().phase() == ControlRecord.Phase.ESTABLISHED) {
            SigningKey key = region.key().read(session);
            ChainClient node =
                    ChainState.at(new ChainClient(OwnChain.FULL_NODE)).node();
            ZoneAccounts accounts = new ZoneAccounts(
                    network,
                    folder,
                    machine.settings().name(),
                    Transactor.shared(new Chain(node::exchange), key),
                    !BillingRecord.isIn(folder) && opensPot(billing, false));
            accounts.open(
                    new RegistryAccount(session.quiet(), node, key),
                    setup.plane().progress());
            billing = accounts.withPot(billing);
        }
        network.writeTo(folder.network());
        return new Plan(wanted.creation(), billing);
    }

    private static boolean opensPot(BillingChoice billing, boolean byDefault) {
        return billing.enabled().orElse(byDefault) && billing.sharedChain().isEmpty();
    }

    /** Returns the region that has reserved the zone, or else the network's only one. */
    static String defaultRegion(ZoneRegistry registry, String zone) {
        List<String> regions =
                registry.regions().stream().map(RegistryEntry::name).toList();
        return registry.zone(zone)
                .map(RegistryEntry::region)
                .filter(name -> !name.isEmpty())
                .or(() -> regions.stream().filter(_ -> regions.size() == 1).findFirst())
                .orElseThrow(() -> SharedNetwork.refused(
                        "The zone needs --region, because the network has "
                                + (regions.isEmpty()
                                        ? "no region yet."
                                        : "the regions " + String.join(", ", regions) + "."),
                        "add --region NAME"));
    }
}
