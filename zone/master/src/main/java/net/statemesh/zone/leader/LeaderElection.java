// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.leader;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import net.statemesh.zone.plan.leader.Election;
import net.statemesh.zone.plan.leader.Election.Step;
import net.statemesh.zone.plan.leader.LeaseRecord;
import net.statemesh.zone.plan.leader.LeaseTimes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs this master's side of the leader election (ADR 13).
 *
 * <p>The pure {@link Election} chooses each step: sleep, read the Lease, or write it with the resource version last
 * seen. This class performs the step, reports the result, and publishes the term and its deadline to
 * {@link Leadership}. A leader that cannot renew stops writing but does not exit, and resumes if no other master has
 * taken the Lease.
 *
 * <p>The loop has its own platform thread and connection, so that other work cannot delay a renewal. Other threads only
 * read {@code Leadership}, and {@link #close} stops the loop before it releases the Lease.
 */
public final class LeaderElection implements AutoCloseable {
    /** Far longer than a request's timeouts, even on a loaded machine. */
    private static final Duration MAX_TURN = Duration.ofSeconds(30);

    /** The Lease was deleted or changed since it was read. */
    private static final Set<Integer> REFUSALS = Set.of(404, 409);

    private static final Logger LOG = LoggerFactory.getLogger(LeaderElection.class);

    private final String candidate;
    private final LeaseTimes times;
    private final Election election;
    private final Leadership leadership = new Leadership(System::nanoTime);
    private final KubernetesClient client;
    private final ZoneLease lease;
    private final Thread thread;
    private volatile boolean closed;
    private volatile long lastTurnNanos = System.nanoTime();
    private String lastFailure = "";

    private LeaderElection(Config config, String candidate, LeaseTimes times) {
        this.candidate = candidate;
        this.times = times;
        this.election = new Election(candidate, times, System.nanoTime());
        this.client = new KubernetesClientBuilder()
                .withConfig(withShortTimeouts(config, times))
                .build();
        this.lease = new ZoneLease(client, Clock.systemUTC(), times.lease());
        this.thread = Thread.ofPlatform().daemon().name("leader-election").unstarted(this::run);
    }

    /**
     * Joins the election.
     *
     * @param candidate a name that is unique among all processes that may still run
     */
    public static LeaderElection start(Config config, String candidate, LeaseTimes times) {
        LeaderElection election = new LeaderElection(config, candidate, times);
        election.thread.start();
        return election;
    }

    /** Limits requests to the time for which a renewal is valid, without retries. */
    private static Config withShortTimeouts(Config config, LeaseTimes times) {
        return new ConfigBuilder(config)
                .withRequestTimeout((int) times.actFor().toMillis())
                .withConnectionTimeout((int) times.actFor().toMillis())
                .withRequestRetryBackoffLimit(0)
                .build();
    }

    public Leadership leadership() {
        return leadership;
    }

    /** Returns whether the loop has started an iteration recently. */
    public boolean isAlive() {
        return System.nanoTime() - lastTurnNanos < MAX_TURN.toNanos();
    }

    private void run() {
        while (!closed) {
            lastTurnNanos = System.nanoTime();
            try {
                step(election.next(System.nanoTime()));
            } catch (InterruptedException e) {
                // Only stop() interrupts, and it ends the loop.
                LOG.trace("candidate={} interrupted", candidate, e);
            } catch (KubernetesClientException e) {
                failed(e);
            } catch (RuntimeException | Error e) {
                LOG.error("candidate={}", candidate, e);
                election.failed(System.nanoTime());
            }
        }
    }

    private void step(Step step) throws InterruptedException {
        switch (step) {
            case Step.Rest(long nanos) -> TimeUnit.NANOSECONDS.sleep(nanos);
            case Step.Read() -> {
                LeaseRecord seen = lease.read();
                election.saw(seen, System.nanoTime());
                publish(seen);
            }
            case Step.Write(LeaseRecord wanted) -> {
                long sentNanos = System.nanoTime();
                LeaseRecord written = lease.write(wanted);
                election.wrote(written, sentNanos, System.nanoTime());
                publish(written);
            }
        }
    }

    private void publish(LeaseRecord seen) {
        boolean ended = election.term() == 0;
        if (!lastFailure.isEmpty()) {
            LOG.info("candidate={} reaches the Lease again", candidate);
            lastFailure = "";
        }
        if (!closed && leadership.update(election)) {
            LOG.info("candidate={} {}; leader={}", candidate, ended ? "no longer leads" : "leads", seen.holder());
        }
    }

    private void failed(KubernetesClientException e) {
        if (REFUSALS.contains(e.getCode())) {
            election.refused(System.nanoTime());
            return;
        }
        election.failed(System.nanoTime());
        String failure = String.valueOf(e.getMessage());
        if (!closed && !failure.equals(lastFailure)) {
            LOG.warn("candidate={} cannot reach the Lease, will be tried again: {}", candidate, failure);
            lastFailure = failure;
        }
    }

    /** Stops leading and releases the Lease, so that the next leader need not wait. Close all controllers first. */
    @Override
    public void close() {
        stop();
        try {
            releaseLease();
        } catch (KubernetesClientException e) {
            LOG.info(
                    "candidate={} cannot release the Lease, the next leader waits {}: {}",
                    candidate,
                    times.lease(),
                    e.getMessage());
        }
        client.close();
    }

    private void releaseLease() {
        Step.Write release = election.release();
        if (release == null) {
            return;
        }
        try {
            lease.write(release.lease());
        } catch (KubernetesClientException e) {
            // An interrupted renewal may have changed the Lease's version.
            election.saw(lease.read(), System.nanoTime());
            Step.Write again = election.release();
            if (!REFUSALS.contains(e.getCode()) || again == null) {
                throw e;
            }
            lease.write(again.lease());
        }
        LOG.info("candidate={} released the Lease", candidate);
    }

    /** Stops without releasing the Lease, as if the process had been killed. */
    public void abandon() {
        stop();
        client.close();
    }

    private void stop() {
        closed = true;
        leadership.end();
        thread.interrupt();
        try {
            if (!thread.join(times.lease())) {
                LOG.warn("candidate={} is still waiting for a response", candidate);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
