// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.statemesh.cluster.Sha256;
import net.statemesh.cluster.upstream.ControlVersions;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.process.Command;

/**
 * The verified content of a control machine's backup, in a temporary folder inside the zone folder.
 *
 * @param source the machine that was backed up; its folder is the temporary one
 */
public record UnpackedBackup(ControlMachine source, Instant createdAt) {
    public static final String SNAPSHOT = "etcd-snapshot.db";
    public static final String VERSIONS = "versions.json";

    /** Their files are independent of each other. Any other folder is restored as a whole or not at all. */
    private static final Set<String> MERGED = Set.of("pki", "registry", "chain");

    public Path snapshot() {
        return source.folder().root().resolve(SNAPSHOT);
    }

    public OwnChain chain() {
        return OwnChain.inBackup(source.folder().root());
    }

    public ControlVersions versions() throws IOException {
        return JsonFile.read(source.folder().root().resolve(VERSIONS), ControlVersions.class)
                .orElseThrow();
    }

    /** Throws if an existing control machine belongs to another zone. */
    public void requireZoneOf(ControlMachine machine) throws IOException {
        machine.requireUnchanged(
                "the backup's zone",
                source.settings().name(),
                machine.settings().name());
        Path present = machine.folder().certificate(ZonePki.ZONE_CA);
        if (Files.exists(present)) {
            machine.requireUnchanged(
                    "the digest of the backup's CA",
                    Sha256.of(source.folder().certificate(ZonePki.ZONE_CA)),
                    Sha256.of(present));
        }
    }

    /** Moves the selected top-level folders into the zone folder. No existing file is replaced. */
    public void moveInto(ControlMachine target, Predicate<String> selected) throws IOException {
        for (Path folder : children(source.folder().root())) {
            String name = folder.getFileName().toString();
            if (!Files.isDirectory(folder) || name.equals(OwnChain.SNAPSHOT) || !selected.test(name)) {
                continue;
            }
            Path home = target.home(name);
            if (MERGED.contains(name)) {
                merge(folder, home);
            } else if (children(home).isEmpty()) {
                Files.move(folder, home, StandardCopyOption.ATOMIC_MOVE);
            }
        }
        Command.run(List.of("sync", "--file-system", target.folder().root().toString()));
    }

    private static void merge(Path from, Path to) throws IOException {
        if (Files.isDirectory(from)) {
            Files.createDirectories(to);
            for (Path child : children(from)) {
                merge(child, to.resolve(child.getFileName()));
            }
        } else if (Files.notExists(to)) {
            Files.move(from, to);
        }
    }

    private static List<Path> children(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.toList();
        }
    }
}
