// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.up;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.KeyFile;
import net.statemesh.evm.type.Address;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.folder.BillingRecord;
import net.statemesh.launcher.folder.Engine;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.power.NamespaceMachine;
import net.statemesh.launcher.program.ValidatorProgram;
import net.statemesh.machine.AtomicFile;
import net.statemesh.payments.contract.DevPayments;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Transactor;
import net.statemesh.validator.NetworkFiles;
import net.statemesh.validator.genesis.DevNetwork;
import net.statemesh.validator.genesis.ElectionRules;
import net.statemesh.validator.genesis.NetworkAccess;
import net.statemesh.validator.genesis.NetworkDescription;
import net.statemesh.validator.genesis.NetworkFile;
import net.statemesh.validator.gossip.NodeKey;
import net.statemesh.validator.gossip.PeerAddress;

/**
 * The shared chain of {@code up --engine kubernetes} with validators or several zones. Its validators are machines beside the first zone,
 * and that zone's account owns all zones.
 *
 * @param first the folder of the first zone
 * @param rules apply if the network has no genesis yet
 */
record LocalNetwork(ZoneFolder first, int validators, ElectionRules rules) {
    /** The name of the network and of its region. */
    static final String NAME = "local";

    /** Where the machines get their copy of the network file. */
    static final Path FILE = Path.of("/etc/statemesh/local-network.json");

    private static final Path SIGNER_KEY = Path.of("/etc/statemesh/signer.key");
    private static final long DISPUTE_SECONDS = 10;
    private static final long BOND_MICROS = 1_000_000;
    private static final long SPONSORED_MICROS = 1_000_000L * 1_000_000;

    /** All validators and full nodes share the host's CPUs and verify every proof, so slots are longer than in a single zone. */
    private static final int SLOT_SECONDS = 15;

    private static final int MIN_EPOCH_SLOTS = 3;

    /** Returns empty for a zone with its own chain or none. It refuses options that the existing zone contradicts. */
    static Optional<LocalNetwork> plan(ZoneFolder first, boolean isRegion, UpOptions options) {
        int present = Files.exists(first.network())
                ? NetworkFile.read(first.network()).founders().size()
                : 0;
        int wanted = options.validators().orElse(Math.max(present, isRegion ? 1 : 0));
        if (wanted != present && (present > 0 || Files.exists(first.node(Engine.CONTROL_MACHINE)))) {
            throw new StateMeshException(
                    LauncherErrors.ZONE_DIFFERS,
                    "this zone was created with " + present + " validator machines, but these options need " + wanted
                            + ".",
                    "leave out --validators and --zones, or start another zone with --zone NAME");
        }
        if (wanted > 0 && !options.elections().orElse(true)) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION,
                    "--no-elections is not accepted, because the zones of a network always have elections.",
                    "leave out --no-elections");
        }
        return wanted == 0 ? Optional.empty() : Optional.of(new LocalNetwork(first, wanted, options.rulesOfNewChain()));
    }

    /** Founds the network or resumes its founding, with the commands that its founders would run. */
    void found(ZoneRecord zone, Progress progress) throws IOException {
        if (Files.exists(first.network())
                && NetworkFile.readAccess(first.network()).billing() != null) {
            return;
        }
        progress.doing("chain", "founding a network");
        List<NamespaceMachine> machines = new ArrayList<>();
        for (int number = 1; number <= validators; number++) {
            machines.add(NamespaceMachine.add(first, zone, "validator-" + number));
        }
        if (Files.notExists(first.network())) {
            writeGenesis(machines);
        }
        KubernetesStart.onAll(machines, machine -> {
            copyTo(machine);
            String address = machine.node().address();
            machine.statemesh(
                    List.of(
                            "chain",
                            "join",
                            FILE.toString(),
                            "--signer-key=" + SIGNER_KEY,
                            "--address=" + address,
                            "--rpc-listen=0.0.0.0:" + ControlMachine.CHAIN_PORT),
                    _ -> {});
            return address;
        });
        Address stablecoin = DevPayments.deployToken(
                account("http://" + machines.getFirst().node().address() + ":" + ControlMachine.CHAIN_PORT));
        Address arbiter =
                KeyFile.readOrMake(first.chain().resolve("arbiter.key")).address();
        NetworkFiles.write(
                first.network(),
                NetworkFile.read(first.network()),
                new NetworkAccess(
                        NetworkFile.readAccess(first.network()).peers(),
                        new NetworkAccess.Billing(stablecoin, arbiter, DISPUTE_SECONDS, BOND_MICROS)));
        progress.done(
                "chain",
                "validated by " + machines.stream().map(NamespaceMachine::name).collect(Collectors.joining(", ")));
    }

    private void writeGenesis(List<NamespaceMachine> machines) throws IOException {
        List<Address> signers = machines.stream()
                .map(machine -> KeyFile.readOrMake(machine.onHost(SIGNER_KEY)).address())
                .toList();
        List<String> peers = machines.stream()
                .map(machine -> new PeerAddress(
                                NodeKey.in(machine.onHost(ValidatorProgram.FOLDER))
                                        .id(),
                                machine.node().address(),
                                ValidatorProgram.GOSSIP_PORT)
                        .toString())
                .toList();
        NetworkDescription network = DevNetwork.of(
                NAME,
                Instant.now().getEpochSecond(),
                signers,
                List.of(KeyFile.readOrMake(first.accountKey()).address()));
        AtomicFile.makeFolder(first.chain());
        NetworkFiles.write(
                first.network(),
                DevNetwork.forZone(network, DevNetwork.towers(rules, SLOT_SECONDS, MIN_EPOCH_SLOTS)),
                new NetworkAccess(peers, null));
    }

    void copyTo(NamespaceMachine machine) throws IOException {
        PrivateFile.publish(machine.onHost(FILE), Files.readString(first.network()));
    }

    /** Funds a zone's wallet, which pays for the projects without one. */
    void sponsor(ZoneFolder created, String rpcUrl) {
        BillingRecord.in(created)
                .ifPresent(billing -> DevPayments.sponsorUpTo(
                        account(rpcUrl),
                        Pot.parse(billing.pot()),
                        KeyFile.address(BillingRecord.settlerKey(created)),
                        SPONSORED_MICROS));
    }

    private Transactor account(String rpcUrl) {
        return Transactor.shared(Chain.at(rpcUrl), KeyFile.read(first.accountKey()));
    }
}
