// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.chain;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.client.KeyFile;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.program.ValidatorProgram;
import net.statemesh.machine.AtomicFile;
import net.statemesh.validator.node.SigningLogFile;

/**
 * Keeps a validator's keys and slashing-protection records apart from the node's folder, so that restoring that folder does not rewind a
 * record. Earlier releases kept them inside.
 */
record SignerFolder(Path folder, Path nodeFolder) {
    static final SignerFolder OF_MACHINE =
            new SignerFolder(Path.of("/var/lib/statemesh/signer"), ValidatorProgram.FOLDER);

    /** Where earlier releases installed the key. Its {@link #placeOf place} is where this one does. */
    Path formerKey() {
        return nodeFolder.resolve("validator.key");
    }

    /** Returns where a key belongs. One that the operator keeps elsewhere stays there. */
    Path placeOf(Path key) {
        return key.normalize().startsWith(nodeFolder) ? folder.resolve(key.getFileName()) : key;
    }

    /** Returns the account of a key, before or after its move. */
    Optional<Address> addressOf(Path key) {
        return Stream.of(key, placeOf(key)).filter(Files::exists).findFirst().map(KeyFile::address);
    }

    /** Throws if moving the key would replace another one. */
    void requireMovable(Path key) {
        Path place = placeOf(key);
        if (Files.exists(place) && !addressOf(key).equals(Optional.of(KeyFile.address(place)))) {
            throw SharedNetwork.refused(
                    key + " cannot move to " + place + ", which has the key of " + KeyFile.address(place) + ".",
                    "rename the file that the node does not need");
        }
    }

    /**
     * Moves a key and then its record out of the folder of a stopped node. The node cannot sign there once the key is gone, so a record
     * that has already arrived is never the older one, and stays.
     */
    void adopt(Path key, Word genesis) throws IOException {
        Path place = placeOf(key);
        if (!place.equals(key)) {
            move(key, place);
            move(SigningLogFile.beside(key, genesis), SigningLogFile.beside(place, genesis));
        }
    }

    /** Installs a key unless it exists, after the record from its earlier use. */
    void install(ChainJoin.Signer signer, Path key, Word genesis) throws IOException {
        if (Files.notExists(key)) {
            copyIfAbsent(SigningLogFile.beside(signer.file(), genesis), SigningLogFile.beside(key, genesis));
            AtomicFile.makeFolder(folder);
            KeyFile.create(key, signer.key(), Optional.empty());
        }
    }

    private void move(Path from, Path to) throws IOException {
        copyIfAbsent(from, to);
        if (Files.deleteIfExists(from)) {
            AtomicFile.sync(from.toAbsolutePath().resolveSibling("."));
        }
    }

    private void copyIfAbsent(Path from, Path to) throws IOException {
        if (Files.exists(from) && Files.notExists(to)) {
            AtomicFile.makeFolder(folder);
            PrivateFile.write(to, Files.readAllBytes(from));
        }
    }
}
