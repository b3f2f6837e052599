// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.ApiWord;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.output.Ages;
import net.statemesh.cli.output.Facts;
import net.statemesh.client.Amounts;
import net.statemesh.client.ChainState;
import net.statemesh.client.Standing;
import net.statemesh.client.ZoneElection;
import net.statemesh.contracts.Attestation;
import net.statemesh.contracts.Tower;
import net.statemesh.contracts.TowerViews;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;

/**
 * A tower with its zone's election state, for display. All values come from the one block of {@code chain}, even those
 * that are queried later.
 */
record TowerView(Tower tower, ZoneElection zone, Optional<Attestation> attestation, ChainState chain) {
    /** Returns a zone's towers, sorted by node name. */
    static List<TowerView> in(String zone, ChainState chain) {
        ZoneElection election = ZoneElection.of(chain.towers(), zone);
        Optional<Attestation> attestation = chain.attestationOf(zone);
        return chain.towers().towersIn(zone).stream()
                .sorted(Comparator.comparing(Tower::node))
                .map(tower -> new TowerView(tower, election, attestation, chain))
                .toList();
    }

    /** Returns an operator's registered tower, even an inactive one, or throws. */
    static TowerView require(Address operator, ChainState chain) {
        return chain.towers()
                .towerOf(operator)
                .filter(Tower::stands)
                .map(tower -> new TowerView(
                        tower, ZoneElection.of(chain.towers(), tower.zone()), chain.attestationOf(tower.zone()), chain))
                .orElseThrow(() -> new StateMeshException(
                        ChainErrors.NO_TOWER,
                        "The account " + operator + " has no tower.",
                        List.of("it has not registered yet, or has left"),
                        List.of(claimAdvice(operator.toString()), "to register it: statemesh node join FILE")));
    }

    static String claimAdvice(String address) {
        return "to claim the earnings of a node that has left: statemesh wallet claim " + address;
    }

    /** Empty on a chain that has not been upgraded. */
    Optional<TowerViews.Holding> holding() {
        return chain.hasRegistry() ? Optional.of(chain.towers().holdingOf(tower.operator())) : Optional.empty();
    }

    ObjectNode withHolding(ObjectNode document) {
        holding()
                .ifPresent(holding -> document.put("owner", holding.owner().toString())
                        .put("bondWei", holding.bondWei().toBigInteger().toString()));
        return document;
    }

    void sayHolding(Facts facts) {
        Word full = zone.rules().minBalanceWei();
        holding()
                .ifPresent(holding -> facts.say(
                        "Owner",
                        holding.owner() + " · bond "
                                + Amounts.text(holding.bondWei().toBigInteger())
                                + (holding.bondWei().equals(full)
                                        ? ""
                                        : "; rewards go into it until it is " + Amounts.text(full.toBigInteger()))));
    }

    static String noneIn(String zone) {
        return "No tower is registered in the zone " + zone
                + ". Nodes build them after 'up --elections' or 'node join'.";
    }

    String node() {
        return tower.node();
    }

    Standing standing() {
        return zone.standing(tower);
    }

    boolean isElected() {
        return zone.election().hasElected(tower);
    }

    /** Empty if the tower's service is attested, or the chain does not require that yet. */
    Optional<String> whyUnrewarded() {
        return attestation.flatMap(
                present -> present.whyUnrewarded(tower.nodeKey(), zone.clock().slot()));
    }

    void sayRewarded(Facts facts) {
        facts.say("Rewarded", whyUnrewarded().map(why -> "no · " + why).orElse("yes"));
    }

    String state() {
        return ApiWord.of(standing().state());
    }

    /** Says whether proofs arrive on time, or for how long they have been missing. */
    String growth() {
        return zone.missesSlots(tower)
                ? "none for "
                        + Ages.of(Duration.ofSeconds(
                                zone.slotsSinceProof(tower) * zone.rules().slotSeconds()))
                : "on time";
    }

    /** Formats the time remaining by the chain's clock, which may differ from this machine's. */
    String until(Instant time) {
        return Ages.of(Duration.between(chain.time(), time));
    }

    ObjectNode document() {
        Tower.Judgement found = tower.judgement();
        ObjectNode document = JsonNodeFactory.instance
                .objectNode()
                .put("node", node())
                .put("height", tower.height())
                .put("elected", isElected())
                .put("jailed", found.sentenceEpochs() > 0)
                .put("state", state())
                .put("why", standing().why())
                .put("sentenceEpochs", found.sentenceEpochs())
                .put("zone", tower.zone())
                .put("operator", tower.operator().toString())
                .put("nodeKey", tower.nodeKey().toString())
                .put("slotsSinceProof", zone.slotsSinceProof(tower))
                .put("earnedWei", tower.earnedWei().toBigInteger().toString())
                .put("epoch", chain.epoch())
                .put("epochEnd", chain.epochEnd().toString());
        document.put("rewarded", whyUnrewarded().isEmpty());
        whyUnrewarded().ifPresent(why -> document.put("whyUnrewarded", why));
        if (found.verdict() != Tower.Verdict.NONE) {
            document.putObject("judged")
                    .put("epoch", zone.clock().epoch())
                    .put("slots", zone.clock().judgedSlots())
                    .put("proofs", found.proofs())
                    .put("run", found.run())
                    .put("height", found.height());
        }
        return document;
    }
}
