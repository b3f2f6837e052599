// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.registry;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import net.statemesh.images.Digest;
import net.statemesh.images.RegistryReplica;
import net.statemesh.images.RegistryStorage;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.machine.HttpCall;
import net.statemesh.machine.Json;

/** Copies images from the registries of other control machines. Deletions are not copied, because each machine collects its own garbage. */
public final class ImageReplication {
    private static final int CONNECT_MILLIS = 2_000;
    private static final int READ_MILLIS = 15_000;

    /** A peer with a few damaged blobs still supplies the others, and one that has died does not hold up the next. */
    private static final int MAX_FAILURES = 4;

    /** The content of {@code projects.json}: the UID of the namespace that each project's images belong to. */
    record Projects(Map<String, String> uids) {}

    private final Path root;
    private final RegistryReplica replica;
    private final SSLSocketFactory sockets;
    private final LongSupplier spareBytes;

    /** A link is copied once. Otherwise machines would keep returning to each other what one of them has just collected. */
    private final Map<String, Set<RegistryReplica.Link>> copied = new HashMap<>();

    private volatile Map<String, String> projects;

    /** @param root the registry's root directory */
    public ImageReplication(Path root, SSLContext tls) throws IOException {
        this(root, tls, () -> Long.MAX_VALUE);
    }

    /** @param spareBytes the free disk space that the images of projects may take */
    public ImageReplication(Path root, SSLContext tls, LongSupplier spareBytes) throws IOException {
        this.spareBytes = spareBytes;
        this.root = Files.createDirectories(root);
        replica = new RegistryReplica(root);
        sockets = tls.getSocketFactory();
        projects = JsonFile.read(projectsFile(), Projects.class)
                .map(Projects::uids)
                .orElse(Map.of());
    }

    /** Takes the UID of each namespace, and removes the images of projects that were deleted, even while this machine was down. */
    public void follow(Map<String, String> namespaces) throws IOException {
        if (namespaces.equals(projects)) {
            return;
        }
        for (Map.Entry<String, String> known : projects.entrySet()) {
            if (!known.getValue().equals(namespaces.get(known.getKey()))) {
                new RegistryStorage(root).removeProject(known.getKey());
            }
        }
        JsonFile.write(projectsFile(), new Projects(namespaces));
        projects = Map.copyOf(namespaces);
    }

    /** Copies what is new at the {@link ReplicaServer} with this host and port. One thread calls this and {@link #follow}. */
    public void pull(String peer) throws IOException {
        ReplicaServer.Index index;
        try (InputStream body = get(peer, ReplicaServer.INDEX).body(Long.MAX_VALUE)) {
            index = Json.standard().readValue(body, ReplicaServer.Index.class);
        }
        Set<RegistryReplica.Link> done = copied.computeIfAbsent(peer, _ -> new HashSet<>());
        done.retainAll(new HashSet<>(index.links()));
        List<IOException> failures = new ArrayList<>();
        Set<String> paused = new TreeSet<>();
        for (RegistryReplica.Link link : index.links()) {
            boolean sameProject = Objects.equals(
                    projects.get(link.project()), index.projects().get(link.project()));
            if (sameProject
                    && !done.contains(link)
                    && !paused.contains(link.project())
                    && failures.size() < MAX_FAILURES) {
                try {
                    replica.add(link, _ -> download(peer, link));
                    done.add(link);
                } catch (NoSpace _) {
                    // The project's later links wait too, so that no manifest arrives without its layers.
                    paused.add(link.project());
                } catch (IOException e) {
                    failures.add(e);
                }
            }
        }
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
        if (!paused.isEmpty()) {
            throw new IOException(
                    "replication is paused for the projects " + paused + ", because the rest of the disk is reserved");
        }
    }

    ReplicaServer.Index index() throws IOException {
        return new ReplicaServer.Index(projects, replica.links());
    }

    Path blob(Digest digest) {
        return replica.blob(digest);
    }

    private Path projectsFile() {
        return root.resolve("projects.json");
    }

    /** The zone's own images belong to no project, and may use the reserve. */
    private InputStream download(String peer, RegistryReplica.Link link) throws IOException {
        HttpCall call = get(peer, ReplicaServer.BLOBS + link.digest());
        if (projects.containsKey(link.project())
                && call.status() == 200
                && Math.max(0, call.sizeBytes()) >= spareBytes.getAsLong()) {
            call.close();
            throw new NoSpace();
        }
        return call.body(Long.MAX_VALUE);
    }

    private HttpCall get(String peer, String path) throws IOException {
        return new HttpCall(URI.create("https://" + peer + path), CONNECT_MILLIS, READ_MILLIS).tls(sockets);
    }

    private static final class NoSpace extends IOException {
        private static final long serialVersionUID = 1;
    }
}
