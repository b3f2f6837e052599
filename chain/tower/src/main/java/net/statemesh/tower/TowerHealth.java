// SPDX-License-Identifier: Apache-2.0
package net.statemesh.tower;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Optional;
import java.util.function.Function;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.ChainClientErrors;
import net.statemesh.client.Standing;
import net.statemesh.client.ZoneElection;
import net.statemesh.contracts.Tower;
import net.statemesh.daemon.StatusPages;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the tower's health to the log, {@code /readyz} and {@code /metrics}. Readiness does not require being
 * elected. One thread updates it, and any thread may read it.
 */
final class TowerHealth implements MeterBinder {
    private static final Logger LOG = LoggerFactory.getLogger(TowerHealth.class);

    private record Observation(Tower tower, Standing.State state, long slotsBehind, boolean missesSlots) {}

    private volatile @Nullable Observation observation;
    private volatile String trouble = "";

    void saw(Tower tower, ZoneElection zone) {
        Observation before = observation;
        Standing standing = zone.standing(tower);
        long behind = zone.slotsSinceProof(tower);
        Observation now = new Observation(tower, standing.state(), behind, zone.missesSlots(tower));
        if (before == null || before.state != now.state) {
            LOG.info("event=standing state={} height={} why=\"{}\"", now.state, tower.height(), standing.why());
        }
        if (now.missesSlots && (before == null || !before.missesSlots)) {
            LOG.warn("event=slots-missed height={} slotsSinceProof={}", tower.height(), behind);
        }
        observation = now;
    }

    void failed(StateMeshException problem) {
        String text = (problem.code().equals(ChainClientErrors.NO_CHAIN) ? TowerService.WAITS + ": " : "")
                + problem.sentence();
        if (!text.equals(trouble)) {
            LOG.warn(
                    "event=tower-waits problem=\"{}\" evidence={} next={}",
                    problem.sentence(),
                    problem.evidence(),
                    problem.next());
        }
        trouble = text;
    }

    void works() {
        if (!trouble.isEmpty()) {
            LOG.info("event=tower-goes-on");
        }
        trouble = "";
    }

    StatusPages.Page readiness() {
        Observation last = observation;
        String problem = trouble;
        if (!problem.isEmpty() || last == null) {
            return StatusPages.Page.verdict(
                    false, problem.isEmpty() ? TowerService.WAITS + " to register the tower" : problem);
        }
        return StatusPages.Page.verdict(
                !last.missesSlots, last.missesSlots ? "no proof for " + last.slotsBehind + " slots" : "ok");
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        gauge(registry, "height", "Proofs that the chain has accepted", last -> last.tower.height());
        gauge(
                registry,
                "elected",
                "1 while the node is in its zone's node set",
                last -> last.state == Standing.State.ELECTED ? 1 : 0);
        gauge(
                registry,
                "sentence.epochs",
                "Epochs of jail still to serve",
                last -> last.tower.judgement().sentenceEpochs());
        gauge(registry, "behind.slots", "Slots since the last accepted proof", Observation::slotsBehind);
    }

    private void gauge(MeterRegistry registry, String name, String meaning, Function<Observation, Number> value) {
        Gauge.builder(
                        "statemesh.tower." + name,
                        () -> Optional.ofNullable(observation).map(value).orElse(Double.NaN))
                .description(meaning)
                .register(registry);
    }
}
