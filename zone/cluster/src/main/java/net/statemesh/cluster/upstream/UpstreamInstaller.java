// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.upstream;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import net.statemesh.cluster.Sha256;
import net.statemesh.machine.AtomicFile;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * Installs upstream executables from a folder, the companion package or the pinned downloads, in this order of
 * preference. A file becomes executable only after its checksum has been verified: a download's against the pinned
 * value, a local file's against its folder's {@code SHA256SUMS}. Each set of files gets its own folder, so an upgrade
 * leaves the running version intact.
 */
public final class UpstreamInstaller {
    public static final Path FOLDER = Path.of("/var/lib/statemesh/upstream");

    private static final Path COMPANION_PACKAGE = Path.of("/usr/lib/statemesh-upstream");
    private static final int FOLDER_NAME_LENGTH = 16;

    private final Path root;
    private final Consumer<String> progress;
    private final List<Artifact> pinned;
    private final Path companion;

    public UpstreamInstaller(Path root, Consumer<String> progress) {
        this(root, progress, PinnedReleases.ARTIFACTS, COMPANION_PACKAGE);
    }

    UpstreamInstaller(Path root, Consumer<String> progress, List<Artifact> pinned, Path companion) {
        this.root = root;
        this.progress = progress;
        this.pinned = pinned;
        this.companion = companion;
    }

    /**
     * Installs the programs that are missing or damaged, and returns the folder that contains all of them.
     *
     * @param source a folder with the programs and a file {@code SHA256SUMS}
     */
    public Path install(List<String> programs, Optional<Path> source) throws IOException {
        Optional<Path> local = localSource(source);
        List<Artifact> artifacts =
                local.isPresent() ? ChecksumFile.artifacts(local.get(), programs) : pinnedFor(programs);
        String content = artifacts.stream().map(Artifact::sha256).collect(Collectors.joining());
        Path folder = root.resolve(Sha256.of(content).substring(0, FOLDER_NAME_LENGTH));
        installInto(folder, artifacts);
        return folder;
    }

    /**
     * Downloads all pinned programs directly into the root folder, which can then be the source of {@link #install}.
     */
    public void downloadAll() throws IOException {
        Files.deleteIfExists(root.resolve(ChecksumFile.NAME)); // it may describe another release
        installInto(root, pinned);
    }

    /** Returns the folder from which {@link #install} copies, or empty if it downloads. */
    public Optional<Path> localSource(Optional<Path> source) {
        return source.or(() -> Optional.of(companion).filter(Files::isDirectory));
    }

    private List<Artifact> pinnedFor(List<String> programs) {
        return programs.stream()
                .map(program -> pinned.stream()
                        .filter(artifact -> artifact.programs().contains(program))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException("no release of " + program + " is pinned")))
                .distinct()
                .toList();
    }

    private void installInto(Path folder, List<Artifact> artifacts) throws IOException {
        AtomicFile.makeFolder(folder.toAbsolutePath());
        Path draft = folder.resolve(".download");
        for (Artifact artifact : artifacts) {
            if (ChecksumFile.matches(folder, artifact.programs())) {
                continue;
            }
            try {
                Download.verified(artifact, draft, progress);
                if (artifact.isArchive()) {
                    extract(draft, artifact, folder);
                } else {
                    publish(draft, folder, artifact.programs().getFirst(), artifact.sha256());
                }
            } finally {
                Files.deleteIfExists(draft);
            }
        }
    }

    private static void extract(Path archive, Artifact artifact, Path folder) throws IOException {
        Set<String> missing = new TreeSet<>(artifact.programs());
        Path draft = folder.resolve(".extracted");
        try (InputStream in = Files.newInputStream(archive);
                TarArchiveInputStream tar = new TarArchiveInputStream(new GZIPInputStream(in, 1 << 16))) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                String program = entry.getName().substring(entry.getName().lastIndexOf('/') + 1);
                if (entry.isFile() && missing.remove(program)) {
                    Files.copy(tar, draft, StandardCopyOption.REPLACE_EXISTING);
                    publish(draft, folder, program, Sha256.of(draft));
                }
            }
        }
        if (!missing.isEmpty()) {
            throw new IOException(artifact.source() + " does not contain " + String.join(", ", missing));
        }
    }

    private static void publish(Path draft, Path folder, String program, String checksum) throws IOException {
        Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rwxr-xr-x"));
        AtomicFile.sync(draft);
        Files.move(draft, folder.resolve(program), StandardCopyOption.ATOMIC_MOVE);
        ChecksumFile.add(folder, program, checksum);
    }
}
