// SPDX-License-Identifier: Apache-2.0
package net.statemesh.tower;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.ChainState;
import net.statemesh.client.MissingAdmission;
import net.statemesh.client.ZoneElection;
import net.statemesh.contracts.Tower;
import net.statemesh.contracts.TowerCalls;
import net.statemesh.contracts.TowerRules;
import net.statemesh.contracts.TowerTask;
import net.statemesh.contracts.TowerViews;
import net.statemesh.evm.type.Word;
import net.statemesh.vdf.Discriminant;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles the tower: each turn reads the chain, then registers the tower or submits a due proof. The chain alone
 * determines the tower and the time, so no local state can fork it and no clock jump affects it. It is not thread-safe.
 */
final class TowerBuilder {
    private static final Logger LOG = LoggerFactory.getLogger(TowerBuilder.class);
    private static final int POLLS_PER_SLOT = 10;
    private static final long MAX_PAUSE_MILLIS = 5_000;

    /** The values that never change on a chain. */
    private record Constants(String genesis, TowerRules rules, Discriminant discriminant) {}

    private record Work(TowerTask task, Future<byte[]> proof) {}

    private final Operator operator;
    private final Function<TowerTask, Future<byte[]>> prover;
    private final TowerHealth health;
    private @Nullable Constants constants;
    private @Nullable Work work;

    /** The last block reconciled. Another attempt is useless until a new block exists. */
    private long reconciledBlock = -1;

    TowerBuilder(Operator operator, Function<TowerTask, Future<byte[]>> prover, TowerHealth health) {
        this.operator = operator;
        this.prover = prover;
        this.health = health;
    }

    /** Reconciles once and returns the delay until the next turn. */
    Duration turn(ChainState chain) throws InterruptedException, ExecutionException {
        Constants known = constants(chain);
        long pauseMillis = Math.min(MAX_PAUSE_MILLIS, known.rules.slotSeconds() * 1000L / POLLS_PER_SLOT);
        if (chain.block() != reconciledBlock) {
            try {
                reconcile(chain, known, pauseMillis);
                reconciledBlock = chain.block();
            } catch (TimeoutException e) {
                return Duration.ZERO; // Waiting for the proof was the delay.
            }
        }
        return Duration.ofMillis(pauseMillis);
    }

    private void reconcile(ChainState chain, Constants known, long timeoutMillis)
            throws InterruptedException, ExecutionException, TimeoutException {
        Tower tower = operator.tower(chain).orElse(null);
        if (tower == null) {
            operator.offer(chain, operator.registration(chain), Operator.bondWei(chain), Operator.Bid.USUAL);
            return;
        }
        if (!tower.stands()) {
            throw new StateMeshException(
                    TowerErrors.HAS_LEFT,
                    "The tower of " + operator.address() + " has left at height " + tower.height() + ".",
                    "register a new tower: statemesh node join");
        }
        TowerViews towers = chain.towers();
        ZoneElection zone = new ZoneElection(towers.electionOf(tower.zone()), towers.clock(), known.rules);
        health.saw(tower, zone);
        Work next = workOn(tower, known);
        long openSlots = zone.slotsSinceProof(tower);
        if (openSlots > 0) {
            Operator.Bid bid = openSlots > 1 ? Operator.Bid.URGENT : Operator.Bid.USUAL;
            try {
                operator.offer(chain, TowerCalls.submit(next.task, proof(next, timeoutMillis)), Word.ZERO, bid);
            } catch (StateMeshException e) {
                throw MissingAdmission.of(chain, tower)
                        .map(MissingAdmission::toException)
                        .orElse(e);
            }
        }
    }

    private Work workOn(Tower tower, Constants known) {
        if (work == null || !work.task.tip().equals(tower.tip())) {
            TowerTask task = TowerTask.after(tower, known.discriminant, known.rules.squarings());
            work = new Work(task, prover.apply(task));
        }
        return work;
    }

    private byte[] proof(Work next, long timeoutMillis)
            throws InterruptedException, ExecutionException, TimeoutException {
        try {
            return next.proof.get(timeoutMillis, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            work = null;
            throw e;
        }
    }

    private Constants constants(ChainState chain) {
        if (constants == null || !constants.genesis.equals(chain.genesis())) {
            constants = new Constants(
                    chain.genesis(), chain.towers().rules(), chain.towers().discriminant());
            LOG.info(
                    "event=chain-found genesis={} operator={} slotSeconds={} bits={} squarings={}",
                    chain.genesis(),
                    operator.address(),
                    constants.rules.slotSeconds(),
                    constants.discriminant.bits(),
                    constants.rules.squarings());
        }
        return constants;
    }
}
