// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.DigestInputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.FileTree;

/** Reads and adds the files of a running docker-registry, so that several registries can hold the same images. */
public final class RegistryReplica {
    private static final Pattern LINK = Pattern.compile(
            "([a-z0-9][a-z0-9._-]*/)+(_layers/sha256/[0-9a-f]{64}|_manifests/revisions/sha256/[0-9a-f]{64}|_manifests/tags/\\w[\\w.-]*/current)/link");

    private final Path repositories;
    private final Path blobs;

    /**
     * A file by which a repository refers to a layer, a manifest or the target of a tag.
     *
     * @param path relative to the folder of the repositories
     */
    public record Link(String path, Digest digest, long pushedAtMillis) {
        public Link {
            if (!LINK.matcher(path).matches()) {
                throw new IllegalArgumentException("'" + path + "' is not a link of a registry");
            }
        }

        public String project() {
            return path.substring(0, path.indexOf('/'));
        }
    }

    /** Opens a blob of another registry. */
    @FunctionalInterface
    public interface BlobSource {
        InputStream open(Digest digest) throws IOException;
    }

    /** @param root the registry's root directory */
    public RegistryReplica(Path root) {
        repositories = root.resolve("docker/registry/v2/repositories");
        blobs = repositories.resolveSibling("blobs/sha256");
    }

    /**
     * Returns all links in the order of a push: within a repository, layers precede manifests, and those precede tags.
     */
    public List<Link> links() throws IOException {
        List<Link> links = new ArrayList<>();
        collect(repositories, links);
        return links.reversed();
    }

    /** Reads in the opposite order, so that a concurrent push yields no manifest without its layers. */
    private void collect(Path folder, List<Link> links) throws IOException {
        for (Path entry : FileTree.entries(folder).stream()
                .sorted(Comparator.reverseOrder())
                .toList()) {
            if (Files.isDirectory(entry)) {
                collect(entry, links);
            } else {
                read(repositories.relativize(entry).toString()).ifPresent(links::add);
            }
        }
    }

    private Optional<Link> read(String path) throws IOException {
        if (!LINK.matcher(path).matches()) {
            return Optional.empty();
        }
        Path file = repositories.resolve(path);
        try {
            return Optional.of(new Link(
                            path,
                            new Digest(Files.readString(file).strip()),
                            Files.getLastModifiedTime(file).toMillis()))
                    .filter(link -> Files.exists(blob(link.digest())));
        } catch (NoSuchFileException | StateMeshException _) {
            return Optional.empty(); // It is being written or collected.
        }
    }

    public Path blob(Digest digest) {
        String hash = digest.value().substring("sha256:".length());
        return blobs.resolve(hash.substring(0, 2)).resolve(hash).resolve("data");
    }

    /**
     * Adds a link with its blob, unless this registry's link is at least as recent. The link keeps its push time, which
     * decides between tags and delays garbage collection. Callers must add links in the order of {@link #links}.
     */
    public void add(Link link, BlobSource source) throws IOException {
        if (hasAtLeast(link)) {
            return;
        }
        if (Files.notExists(blob(link.digest()))) {
            download(link.digest(), source);
        }
        // A client may have pushed the tag during the download.
        if (!hasAtLeast(link)) {
            Path file = repositories.resolve(link.path());
            AtomicFile.write(file, link.digest().value().getBytes(StandardCharsets.US_ASCII), AtomicFile.OWNER_ONLY);
            Files.setLastModifiedTime(file, FileTime.fromMillis(link.pushedAtMillis()));
        }
        if (Files.notExists(blob(link.digest()))) {
            throw new IOException("the blob " + link.digest() + " was collected before it was linked");
        }
    }

    private boolean hasAtLeast(Link link) throws IOException {
        return read(link.path())
                .filter(present -> present.pushedAtMillis() >= link.pushedAtMillis())
                .isPresent();
    }

    private void download(Digest digest, BlobSource source) throws IOException {
        AtomicFile.makeFolder(blob(digest).resolveSibling(""));
        AtomicFile.replace(blob(digest), file -> {
            try (DigestInputStream content = new DigestInputStream(source.open(digest), Digest.sha256())) {
                content.transferTo(file);
                if (!Digest.finish(content.getMessageDigest()).equals(digest)) {
                    throw new IOException("the content of the blob " + digest + " does not match its digest");
                }
            }
        });
    }
}
