// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.statemesh.client.KeyFile;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.process.Command;
import net.statemesh.tower.Operator;

/** The keys in the tower's folder. One that may hold money is never overwritten. */
final class TowerKeys {
    static final Path NODE = NodePaths.MACHINE.nodeKey();
    static final String USER = "statemesh-tower";
    private static final Path OPERATOR = Places.TOWER.resolve(Operator.OPERATOR_KEY);

    private TowerKeys() {}

    static Optional<SigningKey> operator() {
        return read(OPERATOR);
    }

    /** Returns the key of the present operator or of an earlier one. */
    static Optional<SigningKey> of(Address account) {
        return operator().filter(key -> key.address().equals(account)).or(() -> read(aside(account)));
    }

    static Optional<String> nodeAddress() {
        return read(NODE).map(key -> key.address().toString());
    }

    /** What root writes into it belongs to the service's user. */
    static void makeFolder() {
        String owner = Host.hasSystemd() ? USER : "root";
        Command.run(List.of(
                "install",
                "--directory",
                "--mode=700",
                "--owner=" + owner,
                "--group=" + owner,
                Places.TOWER.toString()));
    }

    /** Makes it the operator's key; gives the file that has the one before it now. */
    static Optional<Path> adopt(SigningKey key) {
        Optional<Path> aside = operator().map(before -> write(aside(before.address()), before));
        write(OPERATOR, key);
        return aside;
    }

    private static Path aside(Address account) {
        return Places.TOWER.resolve("operator-" + account + ".key");
    }

    private static Path write(Path file, SigningKey key) {
        PrivateFile.write(file, key.secret() + "\n");
        return file;
    }

    private static Optional<SigningKey> read(Path file) {
        return Optional.of(file).filter(Files::exists).map(KeyFile::read);
    }
}
