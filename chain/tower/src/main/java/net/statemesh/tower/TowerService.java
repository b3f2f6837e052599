// SPDX-License-Identifier: Apache-2.0
package net.statemesh.tower;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.TowerRegistry;
import net.statemesh.daemon.Daemon;
import net.statemesh.daemon.Metrics;
import net.statemesh.daemon.StatusPages;
import net.statemesh.machine.ListenAddress;
import net.statemesh.machine.Parts;

/**
 * The Tower Service. It registers the tower once the node is admitted and the account can afford it, and submits a
 * proof in every slot. It never registers again after a deregistration.
 */
public final class TowerService implements AutoCloseable {
    /** The prefix of the {@code /readyz} message while the service only waits for the chain. */
    public static final String WAITS = "waiting for the chain";

    /** The retry delay. It has no backoff, because slots count as soon as the chain returns from an outage. */
    private static final Duration AFTER_TROUBLE = Duration.ofSeconds(1);

    private final Parts parts = new Parts();
    private final TowerHealth health = new TowerHealth();

    private TowerService(TowerConfig config, Supplier<List<String>> rpc) throws IOException {
        try {
            Prover prover = parts.keep(new Prover(parts.keep(TowerFolder.open(config.folder()))));
            TowerBuilder builder = new TowerBuilder(new Operator(config), prover::begin, health);
            TowerRegistry registry = TowerRegistry.following(rpc);
            // Each turn may search for a prime, which takes up to some hundred milliseconds.
            parts.keep(Daemon.startOnPlatformThread("tower", Set.of(), () -> turn(builder, registry)));
            Optional<InetSocketAddress> status =
                    Optional.ofNullable(config.statusListen()).flatMap(ListenAddress::parse);
            if (status.isPresent()) {
                Metrics metrics = parts.keep(new Metrics(health));
                parts.keep(StatusPages.start(
                        status.get(), Map.of(Metrics.PATH, metrics::page, "/readyz", health::readiness)));
            }
        } catch (IOException | RuntimeException e) {
            parts.close();
            throw e;
        }
    }

    /** Starts the service, even if the chain is unreachable. */
    public static TowerService start(TowerConfig config) {
        return start(config, config::rpc);
    }

    /** Starts the service with URLs of chain nodes that can change while it runs. */
    public static TowerService start(TowerConfig config, Supplier<List<String>> rpc) {
        try {
            return new TowerService(config, rpc);
        } catch (IOException e) {
            throw new StateMeshException(
                    TowerErrors.BAD_CONFIG,
                    "The Tower Service cannot listen at statusListen '" + config.statusListen() + "'.",
                    List.of(e.toString()),
                    List.of("configure a free port on an address of this machine"),
                    e);
        }
    }

    private Duration turn(TowerBuilder builder, TowerRegistry registry)
            throws InterruptedException, ExecutionException {
        try {
            Duration pause = builder.turn(registry.now());
            health.works();
            return pause;
        } catch (StateMeshException e) {
            health.failed(e);
            return AFTER_TROUBLE;
        }
    }

    StatusPages.Page readiness() {
        return health.readiness();
    }

    @Override
    public void close() {
        parts.close();
    }
}
