// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import net.statemesh.api.Labels;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.node.NodeSet;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.api.node.Seat;
import net.statemesh.client.ChainState;
import net.statemesh.client.MissingAdmission;
import net.statemesh.client.Standing;
import net.statemesh.client.TowerRegistry;
import net.statemesh.client.ZoneElection;
import net.statemesh.contracts.Tower;
import net.statemesh.evm.type.Address;
import net.statemesh.zone.election.NodeSetSource;
import org.jspecify.annotations.Nullable;

/** Tells a master what the chain's registry of towers says about its nodes: the one place where both rooms meet. */
final class ChainNodeSets implements NodeSetSource {
    private static final Predicate<String> IS_KEY =
            Pattern.compile("0x[0-9a-fA-F]{40}").asMatchPredicate();

    /** One epoch until the pause is judged, and one because proofs are judged with a delay. */
    private static final int JUDGEMENT_EPOCHS = 2;

    /** A tower that starts at the end of a pause has this many slots to compute and submit its first proof. */
    private static final int FIRST_PROOF_SLOTS = 2;

    /** This is shorter than the time between two excuses, so that they cannot follow each other. */
    private static final Duration MAX_EXCUSE = Duration.ofDays(3);

    private final SplittableRandom random = new SplittableRandom(new SecureRandom().nextLong());
    private String urls = "";
    private @Nullable TowerRegistry registry;

    @Override
    public Optional<NodeSet> read(ZoneSettings zone, Map<String, String> nodeKeys) {
        return read(zone, nodeKeys, Map.of(), NodeSet.NONE);
    }

    /** Synchronized: the question of one term as leader may still wait for its answer in the next. */
    @Override
    public synchronized Optional<NodeSet> read(
            ZoneSettings zone, Map<String, String> nodeKeys, Map<String, Instant> pauses, NodeSet previous) {
        if (registry == null || !urls.equals(zone.chain())) {
            urls = zone.chain();
            registry = new TowerRegistry(zone.chainUrls());
        }
        ChainState chain = registry.now();
        ZoneElection election = ZoneElection.of(chain.towers(), zone.name());
        if (election.election().epoch() == 0 || election.isUnderWay()) {
            return Optional.empty();
        }
        List<Tower> towers = chain.towers()
                .towersOfNodes(nodeKeys.values().stream()
                        .filter(IS_KEY)
                        .map(Address::ofHex)
                        .distinct()
                        .toList());
        ExcusedDraw draw =
                new ExcusedDraw(election, previous, () -> chain.towers().towersIn(zone.name()), random);
        Function<Tower, Optional<Standing>> excuse = tower -> Optional.ofNullable(pauses.get(tower.node()))
                .flatMap(since -> isExcused(tower, election, Duration.between(since, chain.time()), chain.epochLength())
                        ? Optional.of(draw.duringSentence(tower))
                        : draw.afterSentence(tower))
                .filter(_ -> MissingAdmission.of(chain, tower).isEmpty());
        return Optional.of(new NodeSet(
                election.election().epoch(), chain.time(), seats(zone.name(), nodeKeys, towers, election, excuse)));
    }

    /**
     * A tower stays a candidate without proofs for the length of the longest pause. If it then submits proofs, it stays
     * one for as long as the sentence for that pause takes.
     */
    static boolean isExcused(Tower tower, ZoneElection election, Duration sincePause, Duration epoch) {
        Duration longest = OperatorSettings.MAX_PAUSE.plus(
                epoch.multipliedBy((long) election.rules().sentenceEpochs() + JUDGEMENT_EPOCHS));
        Duration withoutProofs = OperatorSettings.MAX_PAUSE.plus(
                Duration.ofSeconds(election.rules().slotSeconds()).multipliedBy(FIRST_PROOF_SLOTS));
        return Set.of(Tower.Verdict.JAILED, Tower.Verdict.TOO_FEW_PROOFS)
                        .contains(tower.judgement().verdict())
                && election.election().elected() > 0
                && (sincePause.compareTo(withoutProofs) < 0 || !election.missesSlots(tower))
                && !sincePause.isNegative()
                && sincePause.compareTo(longest) < 0
                && sincePause.compareTo(MAX_EXCUSE) < 0;
    }

    /** A node names a key, and that key has signed for a node of that name: neither side can claim the other alone. */
    static Map<String, Seat> seats(
            String zone,
            Map<String, String> nodeKeys,
            List<Tower> towers,
            ZoneElection election,
            Function<Tower, Optional<Standing>> excuse) {
        Map<String, Seat> seats = new HashMap<>();
        nodeKeys.forEach((node, key) -> seats.put(
                node,
                new Seat(
                        Seat.State.NO_TOWER,
                        0,
                        IS_KEY.test(key)
                                ? "its key has no tower for this node and zone"
                                : "it has no key in the label " + Labels.NODE_KEY)));
        for (Tower tower : towers) {
            if (tower.zone().equals(zone) && tower.nodeKey().toString().equalsIgnoreCase(nodeKeys.get(tower.node()))) {
                Standing standing = excuse.apply(tower).orElseGet(() -> election.standing(tower));
                seats.put(
                        tower.node(),
                        new Seat(state(standing), tower.judgement().height(), standing.why()));
            }
        }
        return seats;
    }

    private static Seat.State state(Standing standing) {
        return switch (standing.state()) {
            case ELECTED -> Seat.State.ELECTED;
            case JAILED -> Seat.State.JAILED;
            case NEW, OUTRANKED, TOO_FEW_PROOFS, BALANCE_TOO_LOW -> Seat.State.NOT_ELECTED;
        };
    }
}
