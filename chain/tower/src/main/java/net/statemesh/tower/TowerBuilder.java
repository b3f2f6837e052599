// SPDX-License-Identifier: Apache-2.0
package net.statemesh.tower;

import java.time.Duration;
import java.util.List;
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
 * One turn of the service: looks at the chain, and does what the tower lacks there. The chain alone says what the tower is and what time it is:
 * there is no state here that could fork it, and no clock that could jump. One thread at a time.
 */
final class TowerBuilder {
    private static final Logger LOG = LoggerFactory.getLogger(TowerBuilder.class);
    private static final int LOOKS_PER_SLOT = 10;
    private static final long MAX_PAUSE_MILLIS = 5_000;

    /** What never changes on a chain. */
    private record Constants(String genesis, TowerRules rules, Discriminant discriminant) {}

    private record Work(TowerTask task, Future<byte[]> proof) {}

    private final Operator operator;
    private final Function<TowerTask, Future<byte[]>> prover;
    private final TowerHealth health;
    private @Nullable Constants constants;
    private @Nullable Work work;

    /** Until another block comes, asking again would change nothing. */
    private long answeredBlock = -1;

    TowerBuilder(Operator operator, Function<TowerTask, Future<byte[]>> prover, TowerHealth health) {
        this.operator = operator;
        this.prover = prover;
        this.health = health;
    }

    /** How long to rest until the next turn. */
    Duration turn(ChainState chain) throws InterruptedException, ExecutionException {
        Constants known = constants(chain);
        long pauseMillis = Math.min(MAX_PAUSE_MILLIS, known.rules.slotSeconds() * 1000L / LOOKS_PER_SLOT);
        if (chain.block() != answeredBlock) {
            try {
                answer(chain, known, pauseMillis);
                answeredBlock = chain.block();
            } catch (TimeoutException e) {
                return Duration.ZERO; // waiting for the proof was the rest
            }
        }
        return Duration.ofMillis(pauseMillis);
    }

    private void answer(ChainState chain, Constants known, long patienceMillis)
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
                    List.of(),
                    List.of("register a new tower: statemesh node join"));
        }
        TowerViews towers = chain.towers();
        ZoneElection zone = new ZoneElection(towers.electionOf(tower.zone()), towers.clock(), known.rules);
        health.saw(tower, zone);
        Work next = workOn(tower, known);
        long openSlots = zone.slotsSinceProof(tower);
        if (openSlots > 0) {
            Operator.Bid bid = openSlots > 1 ? Operator.Bid.URGENT : Operator.Bid.USUAL;
            try {
                operator.offer(chain, TowerCalls.submit(next.task, proof(next, patienceMillis)), Word.ZERO, bid);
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

    private byte[] proof(Work next, long patienceMillis)
            throws InterruptedException, ExecutionException, TimeoutException {
        try {
            return next.proof.get(patienceMillis, TimeUnit.MILLISECONDS);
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
