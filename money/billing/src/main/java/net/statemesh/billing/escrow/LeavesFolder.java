// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.escrow;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.machine.AtomicFile;

/** Keeps the newest leaves outside the database, because a ledger that is restored from an older backup needs them. */
public record LeavesFolder(Path folder) {
    private static final int KEPT = 24;

    Path fileOf(String root) {
        return folder.resolve(root + ".json");
    }

    Optional<String> read(String root) {
        try {
            return Optional.of(Files.readString(fileOf(root)));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void write(String root, String json) {
        try {
            AtomicFile.makeFolder(folder);
            AtomicFile.write(fileOf(root), json.getBytes(UTF_8), AtomicFile.OWNER_ONLY);
            try (Stream<Path> files = Files.list(folder)) {
                for (Path old : files.filter(file -> !file.equals(fileOf(root)))
                        .sorted(Comparator.comparingLong(file -> -file.toFile().lastModified()))
                        .skip(KEPT - 1)
                        .toList()) {
                    Files.deleteIfExists(old);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
