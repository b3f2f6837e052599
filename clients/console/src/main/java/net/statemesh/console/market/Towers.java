// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.market;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import net.statemesh.api.ApiWord;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.ChainState;
import net.statemesh.client.Standing;
import net.statemesh.client.ZoneElection;
import net.statemesh.contracts.Tower;
import net.statemesh.contracts.TowerViews;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.evm.Json;

/** The zone's towers, with their standing and their odds in the next election. */
record Towers(ZoneChain zone) {
    private static final int SAMPLES = 24;
    private static final long MAX_HISTORY_BLOCKS = 100_000;

    JsonNode all() {
        ChainState chain = zone.state();
        TowerViews views = chain.towers();
        ZoneElection election = ZoneElection.of(views, zone.sources.zone());
        List<Tower> towers = views.towersIn(zone.sources.zone());
        Map<Address, Double> odds = election.odds(towers);
        boolean hasOwners = chain.hasRegistry();
        ObjectNode result = Json.object()
                .put("epoch", chain.epoch())
                .put("time", chain.time().toString())
                .put("epochEnd", chain.epochEnd().toString())
                .put("elected", election.election().elected())
                .put("maxNodes", election.rules().maxNodes())
                .put("slotSeconds", election.rules().slotSeconds());
        ArrayNode list = result.putArray("towers");
        for (Tower tower : towers) {
            Standing standing = election.standing(tower);
            list.addObject()
                    .put("node", tower.node())
                    .put("operator", tower.operator().toString())
                    .put("owner", (hasOwners ? views.holdingOf(tower.operator()).owner() : tower.operator()).toString())
                    .put("height", tower.height())
                    .put("slotsSinceProof", election.slotsSinceProof(tower))
                    .put("growing", !election.missesSlots(tower))
                    .put("state", ApiWord.of(standing.state()))
                    .put("why", standing.why())
                    .put("odds", odds.getOrDefault(tower.operator(), 0.0))
                    .put("earnedWei", tower.earnedWei().toBigInteger().toString());
        }
        return result;
    }

    /** Pairs of epoch second and height, oldest first, as far back as the chain node has kept its state. */
    JsonNode growth(Address operator) {
        ChainState now = zone.state();
        long step = Math.max(1, Math.min(now.block(), MAX_HISTORY_BLOCKS) / SAMPLES);
        ObjectNode result = Json.object();
        ArrayNode points = result.putArray("heights");
        for (long block = now.block(); block > 0 && points.size() < SAMPLES; block -= step) {
            try {
                long seconds = zone.chain().atBlock(block).block().timeSeconds();
                ChainState then = new ChainState(
                        now.node(),
                        now.chainId(),
                        now.genesis(),
                        block,
                        Instant.ofEpochSecond(seconds),
                        now.epoch(),
                        now.epochEnd(),
                        now.epochLength());
                long height = then.towers().towerOf(operator).map(Tower::height).orElse(0L);
                points.insertArray(0).add(seconds).add(height);
            } catch (StateMeshException e) {
                if (points.isEmpty()) {
                    throw e;
                }
                break;
            }
        }
        return result;
    }
}
