// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.capacity.proof.CoreSpeed;
import net.statemesh.client.Amounts;
import net.statemesh.client.ChainClient;
import net.statemesh.client.ChainState;
import net.statemesh.client.KeyFile;
import net.statemesh.contracts.Bond;
import net.statemesh.contracts.RegistryEntry;
import net.statemesh.contracts.TowerViews;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.join.client.EnrollmentClient;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.protocol.Allocatable;
import net.statemesh.join.protocol.Messages;
import net.statemesh.join.protocol.NodeNames;
import net.statemesh.join.protocol.ZoneProfile;
import net.statemesh.launcher.invitation.ClusterAuthority;
import net.statemesh.launcher.invitation.NodeInvitation;
import net.statemesh.node.preflight.Capabilities;
import net.statemesh.node.preflight.Preflight;
import net.statemesh.tower.Operator;

/** Joins an open zone: it exchanges a bond for an invitation, and continues with {@link EnrolledJoin}. The same command resumes it. */
public final class OpenJoin {
    /** The zone's chain node can be behind the one that confirmed the bond. */
    private static final Duration BOND_LAG = Duration.ofMinutes(1);

    private static final Duration APPLY_INTERVAL = Duration.ofSeconds(4);

    /**
     * What the operator asks for.
     *
     * @param zone empty for the nearest zone of {@code region}
     * @param name empty for a name that is derived from the node key
     * @param ownerKey empty if the operator key pays the bond
     */
    public record Request(
            String zone,
            String region,
            String name,
            Path network,
            Optional<String> rpc,
            Optional<SigningKey> ownerKey,
            boolean dryRun) {}

    /** The chosen zone, and the node unless this was a dry run or the operator declined. */
    public record Outcome(String zone, Optional<Joined> joined) {}

    private record Application(String zone, Allocatable offer, Optional<NodeInvitation> invitation) {}

    private final Request request;
    private final EnrolledJoin.Options options;
    private final Predicate<String> confirmation;
    private final Steps steps;
    private final NodeFolder folder = new NodeFolder(Places.NODE);

    /** The {@code confirmation} asks the operator a question. */
    public OpenJoin(Request request, EnrolledJoin.Options options, Predicate<String> confirmation, Steps steps) {
        this.request = request;
        this.options = options;
        this.confirmation = confirmation;
        this.steps = steps;
    }

    public Outcome run(PublicChain chain) throws IOException, InterruptedException {
        Application application = applyOrResume(chain);
        if (application.invitation().isEmpty()) {
            return new Outcome(application.zone(), Optional.empty());
        }
        EnrolledJoin.Options limited = new EnrolledJoin.Options(
                options.operatorKey(), options.installPackages(), application.offer(), options.settings());
        try {
            return new Outcome(
                    application.zone(),
                    new EnrolledJoin(application.invitation().get(), limited, steps).run(false));
        } catch (StateMeshException e) {
            warnOfBond();
            throw e;
        }
    }

    private Application applyOrResume(PublicChain chain) throws IOException, InterruptedException {
        try (MachineLock _ = MachineLock.take()) {
            EnrollmentChecks.requireNoControlMachine();
            Optional<Membership> present = Membership.read();
            String zone =
                    request.zone().isEmpty() ? present.map(Membership::zone).orElse("") : request.zone();
            String name = request.name().isEmpty()
                    ? present.map(Membership::node).orElse("")
                    : NodeNames.require(request.name());
            if (present.isPresent()) {
                Membership.requireName(present, zone, name);
                BondRecord bond = BondRecord.of(zone)
                        .orElseThrow(() -> EnrollmentErrors.error(
                                JoinErrors.JOINED_OTHERWISE,
                                "this machine has joined " + zone + " with an invitation.",
                                "use that invitation, or leave first: statemesh node leave"));
                Optional<NodeFolder.State> state = folder.state();
                if (state.isPresent()) {
                    request.ownerKey().ifPresent(key -> BondRecord.requirePayer(List.of(bond), key));
                    return resume(state.get(), bond);
                }
            }
            Optional<SigningKey> operator =
                    options.operatorKey().map(KeyFile::read).or(TowerKeys::operator);
            Optional<SigningKey> payer = request.ownerKey().or(() -> operator);
            return chain.use(
                    request.network(),
                    request.rpc(),
                    node -> apply(node, find(node, zone, name, payer), name, operator));
        }
    }

    /** An enrolled machine already trusts its zone, which may have closed since. */
    private Application resume(NodeFolder.State state, BondRecord bond) throws IOException {
        Allocatable offer =
                options.limit().equals(Allocatable.LARGEST) ? state.grant().allocatable() : options.limit();
        if (request.dryRun()) {
            steps.note(
                    "zone",
                    "this machine is already the node " + state.grant().name() + " of " + bond.zone()
                            + ", so the network file is not read");
            return new Application(bond.zone(), offer, Optional.empty());
        }
        Messages.Invited invited = folder.client(state.zone())
                .apply(new Messages.Apply(state.grant().name(), bond.payer()), KeyFile.read(TowerKeys.NODE));
        return new Application(
                bond.zone(),
                offer,
                Optional.of(invitation(state.zone(), Files.readString(folder.authority()), invited)));
    }

    /** Prefers a zone for which a bond is locked, so that resuming with a region does not lock another. */
    private OpenZone find(ChainClient node, String zone, String name, Optional<SigningKey> payer) {
        ChainState chain = ChainState.at(node).requireBonds();
        Optional<String> nodeKey = TowerKeys.nodeAddress();
        List<RegistryEntry> open =
                OpenZone.candidates(chain.registry().entries(RegistryEntry.Kind.ZONE), zone, request.region());
        List<RegistryEntry> bonded = open.stream()
                .filter(each -> nodeKey.flatMap(key -> chain.bonds().bondOf(each.name(), Address.ofHex(key)))
                        .filter(Bond::isLocked)
                        .isPresent())
                .toList();
        OpenZone found = OpenZone.nearest(
                bonded.isEmpty() ? open : bonded,
                payer.map(key -> new Messages.Inquiry(
                                name, nodeKey.orElse(""), key.address().toString()))
                        .orElse(Messages.Inquiry.ANONYMOUS));
        steps.done("zone", found.name() + " has the CA that the chain names · " + found.latencyMillis() + " ms away");
        return found;
    }

    private Application apply(ChainClient node, OpenZone zone, String name, Optional<SigningKey> key)
            throws IOException, InterruptedException {
        EnrollmentChecks.requireUnused(zone.terms().zone());
        Allocatable offer = showOffer(node, zone);
        JoinAccounts accounts = JoinAccounts.of(key, request.ownerKey());
        SigningKey payer = accounts.payer();
        new TowerSeat(zone.name(), name.isEmpty() ? "unnamed" : name, List.of(node.url()), steps).check(key);
        NodeBond bond = new NodeBond(node, zone.name(), payer, steps);
        BigInteger bondWei = zone.terms().terms().bondWei();
        requireFunds(accounts, bond, bondWei);
        if (request.dryRun()
                || !confirmation.test(
                        "Join " + zone.name() + " on these terms, with a bond of " + Amounts.text(bondWei) + "?")) {
            return new Application(zone.name(), offer, Optional.empty());
        }
        EnrolledJoin.install(options, options.settings().overStored(), steps);
        TowerKeys.makeFolder();
        key.filter(TowerSeat::isNew)
                .flatMap(TowerKeys::adopt)
                .ifPresent(file -> steps.warn("keys", "the key that was here is kept as " + file));
        SigningKey nodeKey = KeyFile.readOrMake(TowerKeys.NODE);
        BondRecord record = new BondRecord(
                zone.name(),
                nodeKey.address().toString(),
                payer.address().toString(),
                request.rpc().orElse(""));
        record.save(request.network());
        bond.lock(nodeKey, bondWei);
        try {
            Messages.Invited invited = submit(zone.client(), new Messages.Apply(name, record.payer()), nodeKey);
            return new Application(
                    zone.name(),
                    offer,
                    Optional.of(invitation(zone.terms().zone(), zone.terms().authorities(), invited)));
        } catch (StateMeshException e) {
            returnIfRefused(e, bond, record);
            throw e;
        }
    }

    private Allocatable showOffer(ChainClient node, OpenZone zone) {
        Capabilities hardware = Preflight.detect(Places.DATA, null, null);
        Allocatable available =
                KubeletConfiguration.available(new Allocatable(hardware.cores() * 1000L, hardware.memoryBytes()));
        // All cores are measured at once, because hardware threads slow each other down.
        OpenOffer offer = OpenOffer.of(
                zone.terms(),
                available,
                options.limit(),
                () -> LongStream.range(0, hardware.cores())
                                .parallel()
                                .map(_ -> CoreSpeed.measure())
                                .sum()
                        / hardware.cores());
        TowerViews towers = ChainState.at(node).towers();
        offer.describe(towers.clock().rewardWei().toBigInteger(), towers.rules().slotSeconds(), steps::note);
        Allocatable asked = options.limit();
        if (asked.cpuMillis() < Allocatable.LARGEST.cpuMillis()
                && asked.cpuMillis() > offer.size().cpuMillis()) {
            steps.warn(
                    "offer",
                    "--cpu exceeds the machine or the zone's limit, so the offer is "
                            + offer.size().cpuMillis() + "m");
        }
        if (asked.memoryBytes() < Allocatable.LARGEST.memoryBytes()
                && asked.memoryBytes() > offer.size().memoryBytes()) {
            steps.warn(
                    "offer",
                    "--memory exceeds the machine or the zone's limit, so the offer is "
                            + (offer.size().memoryBytes() >> 20) + " MiB");
        }
        return offer.size();
    }

    private static void requireFunds(JoinAccounts accounts, NodeBond bond, BigInteger bondWei) {
        ChainState chain = ChainState.at(bond.chain());
        BigInteger missing = TowerKeys.nodeAddress()
                .map(key -> bond.missingWei(chain, Address.ofHex(key), bondWei))
                .orElse(bondWei);
        accounts.requireFunds(missing, Operator.neededWei(chain), chain::balanceWei);
    }

    private Messages.Invited submit(EnrollmentClient client, Messages.Apply application, SigningKey nodeKey)
            throws InterruptedException {
        long startNanos = System.nanoTime();
        while (true) {
            try {
                return client.apply(application, nodeKey);
            } catch (StateMeshException e) {
                if (!e.code().equals(EnrollmentErrors.NO_BOND)
                        || System.nanoTime() - startNanos
                                > steps.atMost(BOND_LAG).toNanos()) {
                    throw e;
                }
                Thread.sleep(APPLY_INTERVAL);
            }
        }
    }

    private void returnIfRefused(StateMeshException failure, NodeBond bond, BondRecord record)
            throws IOException, InterruptedException {
        if (failure.code().kind() == ErrorKind.PLATFORM || failure.code().equals(EnrollmentErrors.TOO_MANY_REQUESTS)) {
            warnOfBond();
            return;
        }
        steps.warn("zone", "the application was refused: " + failure.sentence());
        if (bond.release(Address.ofHex(record.nodeKey()), Duration.ZERO)) {
            record.delete();
        }
    }

    private void warnOfBond() {
        steps.warn(
                "bond",
                "it stays locked; the same command resumes with it, and '"
                        + NodeBond.leaveCommand(request.ownerKey().isPresent()) + "' returns it");
    }

    private static NodeInvitation invitation(ZoneProfile zone, String authorities, Messages.Invited invited) {
        return new NodeInvitation(
                zone.name(),
                NodeNames.require(invited.name()),
                zone.controlMachines().stream()
                        .map(ZoneProfile.Control::enrollmentUrl)
                        .toList(),
                new ClusterAuthority(authorities),
                invited.token(),
                invited.expires());
    }
}
