// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source.git;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.source.PlanText;
import net.statemesh.cli.source.SourceErrors;

/**
 * Replaces the Git LFS pointers of a checkout with their files. A machine with git-lfs has done so during the checkout.
 */
final class LfsFiles {
    private static final int MAX_FILES = 100_000;
    private static final long MAX_BYTES = 2L << 30;
    private static final int BATCH_FILES = 100;
    private static final String USE_A_CLONE = "install git-lfs, and deploy a clone of the repository with the CLI";

    /** A file that holds only the SHA-256 hash and the size of its content. An unreadable one has no hash. */
    record Pointer(Path file, String oid, long sizeBytes) {}

    private LfsFiles() {}

    /** Fetches the files below {@code folder}, each from the remote of its own repository or submodule. */
    static void fetch(GitAddress address, Path checkout, Path folder, LfsNetwork network) throws IOException {
        Path top = checkout.toRealPath();
        Map<Path, List<Pointer>> byRepository = pointers(folder.toRealPath());
        byRepository.replaceAll(LfsFiles::tracked);
        byRepository.values().removeIf(List::isEmpty);
        List<Pointer> all = byRepository.values().stream().flatMap(List::stream).toList();
        requireWithinLimits(address, all);
        for (Pointer pointer : all) {
            if (pointer.oid().isEmpty()) {
                throw notFetched(
                        address,
                        top.relativize(pointer.file()),
                        "its pointer is damaged, has a merge conflict, or needs an extension of git-lfs",
                        List.of("commit the file again with git-lfs installed", USE_A_CLONE));
            }
        }
        Instant deadline = Instant.now().plus(Git.LIMIT);
        for (Map.Entry<Path, List<Pointer>> repository : byRepository.entrySet()) {
            String remote = new Git(repository.getKey())
                    .run("A Git LFS server is not known.", List.of(), "remote", "get-url", "origin");
            Path current = repository.getValue().getFirst().file();
            try (LfsServer server = new LfsServer(remote, address, deadline, network)) {
                for (List<Pointer> batch : batches(repository.getValue())) {
                    current = batch.getFirst().file();
                    server.locate(batch);
                    for (Pointer pointer : batch) {
                        current = pointer.file();
                        server.download(pointer);
                    }
                }
            } catch (IOException e) {
                boolean hasSettings = Files.exists(repository.getKey().resolve(".lfsconfig"), NOFOLLOW_LINKS);
                throw notFetched(
                        address,
                        top.relativize(current),
                        e.getMessage() + (hasSettings ? "; only git-lfs reads the repository's .lfsconfig" : ""),
                        List.of(
                                "upload the files with: git lfs push --all origin",
                                "use the repository's HTTPS address, with USER:TOKEN@ if it is private",
                                USE_A_CLONE));
            }
        }
    }

    private static StateMeshException notFetched(GitAddress address, Path file, String cause, List<String> next) {
        return new StateMeshException(
                SourceErrors.GIT,
                "'" + address + "' keeps '" + PlanText.printable(file.toString())
                        + "' in Git LFS, and that file cannot be fetched.",
                List.of(PlanText.printable(address.masked(cause))),
                next);
    }

    private static void requireWithinLimits(GitAddress address, List<Pointer> pointers) {
        if (pointers.size() > MAX_FILES
                || pointers.stream().mapToLong(Pointer::sizeBytes).sum() > MAX_BYTES) {
            throw new StateMeshException(
                    SourceErrors.GIT,
                    "'" + address + "' has more in Git LFS than the " + MAX_FILES + " files and " + (MAX_BYTES >> 30)
                            + " GiB that a deploy fetches.",
                    "select a folder with URL#REF:FOLDER",
                    "keep large data in a bucket or a volume");
        }
    }

    private static Map<Path, List<Pointer>> pointers(Path folder) throws IOException {
        Map<Path, List<Pointer>> byRepository = new TreeMap<>();
        List<Path> files;
        try (Stream<Path> found = Files.walk(folder)) {
            files = found.sorted().toList();
        }
        for (Path file : files) {
            LfsPointers.read(file)
                    .ifPresent(pointer -> byRepository
                            .computeIfAbsent(repositoryOf(file), _ -> new ArrayList<>())
                            .add(pointer));
        }
        return byRepository;
    }

    private static Path repositoryOf(Path file) {
        Path parent = Objects.requireNonNull(file.getParent());
        return Files.exists(parent.resolve(".git"), NOFOLLOW_LINKS) ? parent : repositoryOf(parent);
    }

    /** A file without the attribute {@code filter=lfs} only looks like a pointer. */
    private static List<Pointer> tracked(Path repository, List<Pointer> pointers) {
        List<Pointer> tracked = new ArrayList<>();
        for (List<Pointer> batch : batches(pointers)) {
            String[] arguments = Stream.concat(
                            Stream.of("check-attr", "filter", "--"),
                            batch.stream()
                                    .map(pointer -> repository
                                            .relativize(pointer.file())
                                            .toString()))
                    .toArray(String[]::new);
            // Git prints one line for each path, and quotes the line breaks in a path.
            List<String> lines = new Git(repository)
                    .run("The Git LFS attributes cannot be read.", List.of("correct .gitattributes"), arguments)
                    .lines()
                    .toList();
            IntStream.range(0, batch.size())
                    .filter(index -> lines.get(index).endsWith(": filter: lfs"))
                    .forEach(index -> tracked.add(batch.get(index)));
        }
        return tracked;
    }

    private static List<List<Pointer>> batches(List<Pointer> pointers) {
        return pointers.stream().gather(Gatherers.windowFixed(BATCH_FILES)).toList();
    }
}
