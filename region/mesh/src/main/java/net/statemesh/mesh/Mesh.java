// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh;

import java.io.IOException;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.LockFile;
import net.statemesh.machine.Parts;
import net.statemesh.mesh.distribution.MembershipStore;
import net.statemesh.mesh.distribution.Publisher;
import net.statemesh.mesh.distribution.Subscriptions;
import net.statemesh.mesh.linux.Interfaces;
import net.statemesh.mesh.linux.PacketFilter;
import net.statemesh.mesh.linux.Routes;
import net.statemesh.mesh.membership.GrantSource;
import net.statemesh.mesh.path.Link;
import net.statemesh.mesh.path.PathTable;
import net.statemesh.mesh.path.Topology;
import net.statemesh.mesh.state.MeshConfig;
import net.statemesh.mesh.state.MeshErrors;
import net.statemesh.mesh.state.MeshFolder;
import net.statemesh.mesh.status.ControlSocket;
import net.statemesh.mesh.status.MeshStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The mesh process of one machine. Closing it leaves the tunnels and routes in place, so traffic continues during a
 * restart.
 */
public final class Mesh implements AutoCloseable {
    /** The TCP port of the membership and the UDP port of direct paths. Relays use the next UDP port. */
    public static final int DEFAULT_PORT = 21_820;
    /** The names of all interfaces of the mesh start with this. */
    public static final String INTERFACE_PREFIX = Link.PREFIX;

    private static final Logger LOG = LoggerFactory.getLogger(Mesh.class);
    /** Limits the work that a peer with a flapping path can cause. */
    private static final Duration RECONCILE_PAUSE = Duration.ofMillis(50);

    private static final Duration KEY_AGE_CHECK = Duration.ofHours(1);

    private final Parts parts = new Parts();
    private final MemberKeys keys;
    private final MembershipStore store;
    private final Subscriptions subscriptions;
    private final Candidates candidates;
    private final PathTable paths;
    private final Reconciler reconciler;

    private Mesh(MeshFolder folder) {
        MeshConfig config = folder.config();
        keys = new MemberKeys(folder);
        store = new MembershipStore(folder.membership());
        subscriptions = parts.keep(new Subscriptions(config, keys::keyring, store));
        candidates = new Candidates(subscriptions, folder.endpoints());
        Topology topology = Topology.of(config, store.current(), keys.keyring());
        paths = new PathTable(topology);
        reconciler = new Reconciler(topology, store, keys, paths, candidates);
    }

    /**
     * Configures the machine from its folder alone, and then follows the control machines. The mesh address is usable
     * on return.
     *
     * @param source present on a control machine
     * @throws StateMeshException if the folder or the machine is unusable
     */
    public static Mesh start(MeshFolder folder, Optional<GrantSource> source) throws IOException {
        Mesh mesh = new Mesh(folder);
        try {
            mesh.run(folder, source);
            return mesh;
        } catch (RuntimeException e) {
            mesh.close();
            throw e;
        } catch (IOException e) {
            mesh.close();
            throw new StateMeshException(
                    MeshErrors.CANNOT_START,
                    "The mesh cannot start: " + e.getMessage() + ".",
                    List.of(),
                    List.of(
                            "run one mesh process, as root, with the packages iproute2, nftables and wireguard-tools",
                            "install wireguard-go if the kernel has no WireGuard module"),
                    e);
        }
    }

    /** Removes the mesh's interfaces, routes and rules from this machine. The process must have stopped. */
    public static void remove() throws IOException {
        Interfaces.remove();
        Routes.remove();
        PacketFilter.remove();
    }

    private void run(MeshFolder folder, Optional<GrantSource> source) throws IOException {
        parts.keep(LockFile.take(
                folder.path().resolve("lock"),
                () -> new IOException("another process uses " + folder.path()),
                PosixFilePermissions.asFileAttribute(AtomicFile.OWNER_ONLY)));
        reconciler.reconcile();
        MeshConfig config = reconciler.applied().topology().config();
        parts.keep(new ProbeLoop(config.address(), paths, reconciler.gateway(), reconciler::wake));
        store.onChange(reconciler::wake);
        parts.keep(Daemon.start(
                "mesh-checkpoint", Set.of(IOException.class), new Checkpoint(folder, store, candidates)::awaitAndSave));
        Optional<Publisher> publisher = source.map(grants -> parts.keep(new Publisher(config, store, grants)));
        Daemon reconciling = Daemon.start("mesh-reconciler", Set.of(), () -> {
            subscriptions.update();
            reconciler.awaitAndReconcile();
            publisher.ifPresent(running -> running.observe(reconciler.applied().sources()));
            return RECONCILE_PAUSE;
        });
        parts.keep(reconciling::closeAndWait);
        parts.keep(Daemon.start("mesh-key-age", Set.of(IOException.class), this::rotateOldKey));
        parts.keep(new ControlSocket(folder, request -> handle(request, publisher)));
        LOG.info(
                "member={} address={} wireguard={} started",
                config.name(),
                config.address(),
                reconciler.applied().implementation());
    }

    private Duration rotateOldKey() throws IOException {
        if (keys.keyring().dueForRotation(Instant.now())) {
            keys.rotate(reconciler.applied().topology());
        }
        return KEY_AGE_CHECK;
    }

    private MeshStatus handle(ControlSocket.Request request, Optional<Publisher> publisher) throws IOException {
        Applied applied = reconciler.applied();
        if (request.rotateKey()) {
            keys.rotate(applied.topology());
        }
        store.current()
                .find(request.probe())
                .ifPresent(peer -> paths.demand(peer.address().first(), ProbeLoop.nowMicros()));
        List<String> problems =
                new ArrayList<>(publisher.map(Publisher::problems).orElse(List.of()));
        reconciler.problem().ifPresent(problems::add);
        return new Diagnosis(applied, paths, candidates, subscriptions).status(keys, problems);
    }

    @Override
    public void close() {
        parts.close();
    }
}
