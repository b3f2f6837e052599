// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.distribution;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.Parts;
import net.statemesh.mesh.membership.Conflicts;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.GrantSource;
import net.statemesh.mesh.membership.Membership;
import net.statemesh.mesh.membership.SigningKey;
import net.statemesh.mesh.membership.ZoneKey;
import net.statemesh.mesh.state.MeshConfig;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The part of the mesh that only a control machine runs: it reads the grant source and serves the members. */
public final class Publisher implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Publisher.class);
    private static final Duration IDLE = Duration.ofHours(1);

    private final Parts parts = new Parts();
    private final MeshConfig config;
    private final MembershipStore store;
    private final GrantSource source;
    private final Daemon starter;
    private volatile @Nullable MembershipServer server;
    private volatile List<String> problems = List.of("The grants have not been read from the API server yet.");
    private volatile long sourceVersion = Long.MAX_VALUE;
    private boolean watching;

    public Publisher(MeshConfig config, MembershipStore store, GrantSource source) {
        this.config = config;
        this.store = store;
        this.source = source;
        starter = Daemon.start("mesh-publisher", Set.of(IOException.class), this::start);
    }

    /** See {@link MembershipServer#observe}. */
    public void observe(Map<String, Endpoint> sources) {
        MembershipServer running = server;
        if (running != null) {
            running.observe(sources);
        }
    }

    public List<String> problems() {
        List<String> all = new ArrayList<>(problems);
        if (sourceVersion < store.current().version()) {
            all.add("The API server's grants have version " + sourceVersion
                    + ". They are ignored until they pass version "
                    + store.current().version() + ".");
        }
        return all;
    }

    private Duration start() throws IOException {
        try {
            if (server == null) {

                server = parts.keep(new MembershipServer(
                        new InetSocketAddress(config.port()), signingKey(config.zoneKey()), store, source));
            }
            if (!watching) {
                parts.keep(source.watch(this::publish));
                watching = true;
            }
            return IDLE;
        } catch (IOException | RuntimeException e) {
            problems = List.of("The grants cannot be published: " + e.getMessage());
            throw e;
        }
    }

    private SigningKey signingKey(ZoneKey pinned) throws IOException {
        SigningKey key = source.signingKey();
        if (!key.zoneKey().equals(pinned)) {
            throw new IOException("the signing key does not belong to the zone key " + pinned);
        }

        return key;
    }

    private synchronized void publish(Membership next) {
        List<String> rejected = new ArrayList<>();
        Membership held = store.current();
        sourceVersion = next.version();
        store.offer(Conflicts.resolve(held, held.advance(next), rejected::add));
        rejected.stream().filter(problem -> !problems.contains(problem)).forEach(LOG::warn);
        problems = List.copyOf(rejected);
    }

    @Override
    public void close() {
        starter.closeAndWait(); // It may still be opening parts.
        parts.close();
    }
}
