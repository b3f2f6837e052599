// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.billing.BillingConfig;
import net.statemesh.billing.BillingObjects;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.billing.ledger.LedgerLease;
import net.statemesh.daemon.Daemon;
import net.statemesh.launcher.billing.LedgerRecord;
import net.statemesh.launcher.control.ControlMembers;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.machine.Parts;
import net.statemesh.postgres.Database;
import net.statemesh.postgres.ReplicationState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when this machine's billing service is the active one. Under Patroni, that is when the local server is the
 * primary. With the administrator's database, it is when the lease has expired.
 */
final class BillingElection implements AutoCloseable, MeterBinder {
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration RENEWAL = Duration.ofSeconds(2);
    private static final Duration EXPIRY = Duration.ofSeconds(15);

    /** Longer than commits wait while Patroni replaces a lost standby. */
    private static final Duration RESIGN_AFTER = Duration.ofSeconds(20);

    private static final Logger LOG = LoggerFactory.getLogger(BillingElection.class);

    private final Parts parts = new Parts();
    private final BillingConfig config;
    private final ZoneFolder folder;
    private final String address;
    private final AdministratorClient administrator;
    private final Database database;
    private final boolean isReplicated;

    private volatile Optional<LedgerLease> lease = Optional.empty();
    private volatile Optional<String> missing = Optional.of("it is connecting to the database");
    private volatile long renewedNanos;
    private volatile int standbys;

    BillingElection(BillingConfig config, ZoneFolder folder, String address) {
        this.config = config;
        this.folder = folder;
        this.address = address;
        administrator = parts.keep(new AdministratorClient(folder));
        database = parts.keep(new Database(config.database(), RESIGN_AFTER));
        isReplicated = LedgerRecord.in(folder).isReplicated();
    }

    /** Returns why this standby could not take over. */
    Optional<String> missing() {
        return missing;
    }

    /** Waits for the lease, which is renewed from then on. Returns empty if the process is asked to end. */
    Optional<LedgerLease> await(RoleLife life) throws InterruptedException {
        parts.keep(Daemon.start("election", Set.of(), this::turn));
        while (lease.isEmpty()) {
            if (life.isSignalledWithin(POLL)) {
                return Optional.empty();
            }
        }
        return lease;
    }

    /** Returns when the process is asked to end, and throws when the lease cannot be renewed. */
    void hold(RoleLife life) throws InterruptedException {
        while (!life.isSignalledWithin(POLL)) {
            if (System.nanoTime() - renewedNanos > RESIGN_AFTER.toNanos()) {
                LOG.warn("event=billing-role active=false");
                throw new StateMeshException(
                        BillingErrors.UNAVAILABLE,
                        "This machine cannot renew the lease of the ledger, so billing restarts as a standby.",
                        "statemesh host status");
            }
        }
    }

    /** Expected failures get no backoff, because they are frequent just before a takeover. */
    private Duration turn() {
        try {
            lease.ifPresentOrElse(this::renew, this::compete);
        } catch (StateMeshException e) {
            report(e.sentence() + " " + String.join(" ", e.evidence()));
        } catch (KubernetesClientException e) {
            report(String.valueOf(e.getMessage()));
        }
        return lease.isPresent() || !isReplicated ? RENEWAL : POLL;
    }

    private void compete() {
        if (isReplicated) {
            ReplicationState state = ReplicationState.of(database);
            if (state.isStandby()) {
                missing =
                        state.isStreaming() ? Optional.empty() : Optional.of("its database does not follow a primary");
                return;
            }
            missing = Optional.of("it is taking over, and needs a standby to confirm that");
        }
        if (!LedgerLease.isOffered(database)) {
            // Only the origin has the dump from which a new database is filled.
            if (!isReplicated && !LedgerRecord.in(folder).isOrigin()) {
                report("another control machine has not opened the ledger yet");
                return;
            }
            try (Database patient = new Database(config.database())) {
                Ledger.open(
                        patient,
                        config.escrow().zone(),
                        config.home().resolve(BillingConfig.DUMP),
                        Clock.systemUTC().instant());
            }
            LedgerLease.offer(database);
        }
        List<String> candidates = candidates();
        Optional<LedgerLease> acquired = LedgerLease.acquire(database, address, isReplicated ? Duration.ZERO : EXPIRY);
        if (acquired.isEmpty()) {
            missing = Optional.empty();
            return;
        }
        announce(candidates);
        LOG.info("event=billing-role active=true");
        lease = acquired;
    }

    private void renew(LedgerLease held) {
        List<String> candidates = candidates();
        held.renew();
        announce(candidates);
        standbys = isReplicated ? ReplicationState.of(database).standbys() : 0;
    }

    /** This is read first, so that a machine without a working API server neither takes nor keeps the lease. */
    private List<String> candidates() {
        return ControlMembers.read(administrator.get()).stream()
                .map(member -> BillingProcess.url(member.address()))
                .toList();
    }

    private void announce(List<String> candidates) {
        BillingObjects.publish(administrator.get(), BillingProcess.url(address), candidates);
        renewedNanos = System.nanoTime();
    }

    private void report(String problem) {
        if (!missing.equals(Optional.of(problem))) {
            LOG.warn("event=lease-unavailable cause=\"{}\"", problem);
        }
        missing = Optional.of(problem);
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("statemesh.billing.active", () -> lease.isPresent() ? 1 : 0)
                .description("1 on the active control machine, and 0 on a standby")
                .register(registry);
        if (isReplicated && lease.isPresent()) {
            Gauge.builder("statemesh.billing.standbys", () -> standbys)
                    .description("The number of machines that replicate the ledger from this one")
                    .register(registry);
        }
    }

    @Override
    public void close() {
        parts.close();
    }
}
