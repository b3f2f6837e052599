// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.machine.Json;

/**
 * What is needed to get a bond back. It is written before the bond is locked, and deleted once it is returned.
 *
 * @param rpc empty if the network file's addresses are used
 */
record BondRecord(String zone, String nodeKey, String payer, String rpc) {
    private static final Path FOLDER = Places.SETTINGS.resolve("bonds");

    static Optional<BondRecord> of(String zone) throws IOException {
        return NodeRecords.read(file(zone), BondRecord.class);
    }

    /** Returns the zones in which this machine may have a bond. */
    static List<String> zones() throws IOException {
        if (!Files.isReadable(FOLDER)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".json"))
                    .map(name -> name.substring(0, name.lastIndexOf('.')))
                    .sorted()
                    .toList();
        }
    }

    /** Fails unless the key has paid one of the bonds. */
    static void requirePayer(List<BondRecord> bonds, SigningKey ownerKey) {
        if (bonds.stream().noneMatch(bond -> bond.isPaidBy(ownerKey))) {
            throw EnrollmentErrors.error(
                    JoinErrors.JOINED_OTHERWISE,
                    "the account " + ownerKey.address()
                            + " of --owner-key has paid no bond for this machine; nothing was changed.",
                    bonds.isEmpty()
                            ? "leave out --owner-key"
                            : "use the key of " + bonds.getFirst().payer());
        }
    }

    boolean isPaidBy(SigningKey key) {
        return payer.equalsIgnoreCase(key.address().toString());
    }

    /** The copy of the network file. */
    Path network() {
        return FOLDER.resolve(zone + ".network");
    }

    /** Only root can read the record, because a URL can contain a credential. */
    void save(Path networkFile) throws IOException {
        Files.createDirectories(FOLDER);
        PrivateFile.write(network(), Files.readAllBytes(networkFile));
        PrivateFile.write(file(zone), Json.text(this) + "\n");
    }

    void delete() throws IOException {
        Files.deleteIfExists(file(zone));
        Files.deleteIfExists(network());
    }

    private static Path file(String zone) {
        return FOLDER.resolve(zone + ".json");
    }
}
