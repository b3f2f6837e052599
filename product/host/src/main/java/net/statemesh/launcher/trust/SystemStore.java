// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.trust;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.process.Command;

/**
 * The authorities of the whole machine, as distributions keep them: a file per authority in a folder, and a command that reads them.
 *
 * @param ending of the names of those files
 */
record SystemStore(Path place, String ending, List<String> refresh) implements TrustStore {
    private static final List<SystemStore> KNOWN = List.of(
            // Fedora and its kin
            of("/etc/pki/ca-trust/source/anchors", ".pem", "update-ca-trust", "extract"),
            // Debian and Ubuntu
            of("/usr/local/share/ca-certificates", ".crt", "update-ca-certificates"),
            // Arch
            of("/etc/ca-certificates/trust-source/anchors", ".crt", "trust", "extract-compat"),
            // openSUSE
            of("/usr/share/pki/trust/anchors", ".pem", "update-ca-certificates"));

    private static SystemStore of(String folder, String ending, String... refresh) {
        return new SystemStore(Path.of(folder), ending, List.of(refresh));
    }

    /** That of this machine. */
    static Optional<TrustStore> find() {
        return KNOWN.stream()
                .filter(store -> Files.isDirectory(store.place))
                .map(TrustStore.class::cast)
                .findFirst();
    }

    @Override
    public String readers() {
        return "programs of this machine (curl, git, wget …)";
    }

    @Override
    public boolean holds(Authority authority) {
        return Files.exists(file(authority));
    }

    @Override
    public void add(Authority authority) {
        PrivateFile.publish(file(authority), authority.pem());
        Command.run(refresh);
    }

    @Override
    public void remove(Authority authority) throws IOException {
        Files.delete(file(authority));
        Command.run(refresh);
    }

    private Path file(Authority authority) {
        return place.resolve(authority.name() + ending);
    }
}
