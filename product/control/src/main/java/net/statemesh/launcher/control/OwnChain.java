// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.KeyFile;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.process.Command;
import net.statemesh.machine.AtomicFile;
import net.statemesh.validator.genesis.DevNetwork;
import net.statemesh.validator.genesis.ElectionRules;
import net.statemesh.validator.genesis.NetworkDescription;
import net.statemesh.validator.genesis.NetworkFile;
import net.statemesh.validator.node.ValidatorNode;
import net.statemesh.validator.store.LiveCopy;

/** A control machine's copy of the chain. One machine validates a zone's own chain and the others follow it. All of them follow a shared network. */
public record OwnChain(ZoneFolder folder) {
    public static final String NODE = "validator-1";

    /** The chain in the settings of a zone on a shared network. Each control machine reaches its own full node there. */
    public static final String FULL_NODE = "http://127.0.0.1:" + ControlMachine.CHAIN_PORT + "/full-node";

    /** The folder of a backup that holds the chain, laid out like a zone folder. */
    public static final String SNAPSHOT = "chain-snapshot";

    /** The validator keeps a day of events, and a new follower needs all of them since its snapshot. */
    private static final Duration MAX_SNAPSHOT_AGE = Duration.ofHours(12);

    public static boolean hasFullNodes(ZoneSettings zone) {
        return zone.chain().equals(FULL_NODE);
    }

    /** Returns the machine that validates, unless the zone uses another chain or none. */
    public static Optional<ControlMember> validator(ZoneSettings zone, List<ControlMember> members) {
        return members.stream()
                .filter(member -> member.chainUrl().equals(zone.chain()))
                .findFirst();
    }

    /** Returns the RPC URLs for nodes. Followers are included, because one of them takes over from a validator that is removed. */
    public static List<String> urls(ZoneSettings zone, List<ControlMember> members) {
        if (hasFullNodes(zone)) {
            return members.stream().map(ControlMember::chainUrl).toList();
        }
        return validator(zone, members).isEmpty()
                ? zone.chainUrls()
                : Stream.concat(Stream.of(zone.chain()), members.stream().map(ControlMember::chainUrl))
                        .distinct()
                        .toList();
    }

    public static OwnChain inBackup(Path unpacked) {
        return new OwnChain(new ZoneFolder(unpacked.resolve(SNAPSHOT)));
    }

    public boolean exists() {
        return Files.exists(folder.network());
    }

    /** Writes the genesis of a chain with one validator, unless the machine has a chain. */
    public void foundIfAbsent(String zone, ElectionRules rules, Instant now) throws IOException {
        if (exists()) {
            return;
        }
        Files.createDirectories(folder.chain(), PosixFilePermissions.asFileAttribute(AtomicFile.PROGRAM));
        Files.createDirectories(home());
        NetworkDescription network = DevNetwork.of(
                zone,
                now.getEpochSecond(),
                List.of(KeyFile.readOrMake(validatorKey()).address()),
                List.of(KeyFile.readOrMake(folder.accountKey()).address()));
        PrivateFile.write(folder.network(), NetworkFile.toJson(DevNetwork.forZone(network, DevNetwork.towers(rules))));
    }

    /** Throws if the chain has begun with other rules. */
    public void requireRules(ElectionRules wanted) {
        if (exists() && !wanted.govern(NetworkFile.read(folder.network()))) {
            throw new StateMeshException(
                    LauncherErrors.ZONE_DIFFERS,
                    "--election-rules '" + wanted
                            + "' is not accepted, because this zone's chain began with other rules, which cannot change.",
                    "leave out --election-rules, or create another zone");
        }
    }

    /** Returns false for the full node of a shared network, which has no keys. */
    public boolean canValidate() {
        return exists() && Files.exists(validatorKey());
    }

    public Path home() {
        return folder.chain().resolve(NODE);
    }

    public Path validatorKey() {
        return home().resolve("validator.key");
    }

    /** Copies the chain, if there is one, unless the target has its own. The network file comes last, so an interrupted copy is repeated. */
    public void copyTo(OwnChain target) throws IOException {
        if (!exists() || target.exists()) {
            return;
        }
        Path store = target.home().resolve(ValidatorNode.STORE);
        Command.run(List.of("rm", "-rf", "--", store.toString()));
        LiveCopy.write(home().resolve(ValidatorNode.STORE), store);
        Command.run(List.of("sync", "--file-system", store.toString()));
        if (canValidate()) {
            PrivateFile.write(target.validatorKey(), Files.readAllBytes(validatorKey()));
            PrivateFile.write(target.folder.accountKey(), Files.readAllBytes(folder.accountKey()));
        }
        if (Files.exists(config())) {
            // It says how much history to keep.
            PrivateFile.write(target.config(), Files.readAllBytes(config()));
        }
        PrivateFile.write(target.folder.network(), Files.readAllBytes(folder.network()));
    }

    public Path config() {
        return home().resolve("validator.json");
    }

    /** Throws unless a joining machine can catch up from this snapshot. */
    void requireRecent(Instant takenAt, Instant now) {
        if (!exists() || takenAt.plus(MAX_SNAPSHOT_AGE).isBefore(now)) {
            throw MemberRules.refused(
                    "the backup of " + takenAt + " has no copy of the zone's chain from the last "
                            + MAX_SNAPSHOT_AGE.toHours() + " hours.",
                    "take a new one on the machine that validates: statemesh zone backup FILE --no-images");
        }
    }
}
