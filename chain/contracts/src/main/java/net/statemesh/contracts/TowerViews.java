// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.vdf.Discriminant;

/**
 * Reads {@link SystemContracts#TIME_TOWERS} at one chain state. Malformed output causes an IllegalArgumentException.
 */
public final class TowerViews {
    /** Towers per call. A page costs about 10 million gas, a tenth of the default limit. */
    private static final int PAGE = 400;

    private final UnaryOperator<Bytes> contract;

    /** Takes a function from a call's input to its output, which must always read the same block. */
    public TowerViews(UnaryOperator<Bytes> contract) {
        this.contract = contract;
    }

    /**
     * The owner and the bond of a tower.
     *
     * @param owner receives the rewards and the bond
     */
    public record Holding(Address owner, Word bondWei) {}

    public TowerRules rules() {
        AbiValues out = view("rules").only();
        return new TowerRules(
                out.get("slotSeconds").asInt(),
                out.get("graceSlots").asInt(),
                out.get("minEpochSlots").asInt(),
                out.get("livenessBasisPoints").asInt(),
                out.get("proofsBasisPoints").asInt(),
                out.get("sentenceEpochs").asInt(),
                out.get("maxNodes").asInt(),
                out.get("restSlots").asLong(),
                out.get("squarings").asLong(),
                out.get("minBalance").asWord(),
                out.get("maxReward").asWord());
    }

    public Discriminant discriminant() {
        return Discriminant.of(new BigInteger(1, view("discriminant").only().asBytes()));
    }

    public TowerClock clock() {
        AbiValues out = view("clock");
        return new TowerClock(
                out.get("slot").asLong(),
                out.get("epoch").asLong(),
                out.get("judgedSlot").asLong(),
                out.get("judgedSlots").asInt(),
                out.get("judging").asBoolean(),
                out.get("reward").asWord());
    }

    /** Returns the number of towers in the next judgement. */
    public long listedTowers() {
        return view("listedTowers").only().asLong();
    }

    public Election electionOf(String zone) {
        AbiValues out = view("electionOf", zone).only();
        return new Election(
                out.get("epoch").asLong(),
                out.get("elected").asInt(),
                out.get("lowestHeight").asLong());
    }

    /** Returns the operator's latest tower, even if it was deregistered. */
    public Optional<Tower> towerOf(Address operator) {
        return Optional.of(tower(view("towerOf", operator).only()))
                .filter(tower -> !tower.zone().isEmpty());
    }

    /** This needs version 2 of the contract. */
    public Holding holdingOf(Address operator) {
        AbiValues out = view("holdingOf", operator).only();
        return new Holding(out.get("owner").asAddress(), out.get("bond").asWord());
    }

    /** Returns the registered towers of these keys, in any zone. */
    public List<Tower> towersOfNodes(List<Address> nodeKeys) {
        List<Tower> towers = new ArrayList<>();
        for (int from = 0; from < nodeKeys.size(); from += PAGE) {
            List<Address> page = nodeKeys.subList(from, Math.min(from + PAGE, nodeKeys.size()));
            towers.addAll(registered(view("towersOfNodes", page).only().items().toList()));
        }
        return towers;
    }

    /** Returns a zone's registered towers, except jailed ones that were unlisted for inactivity. */
    public List<Tower> towersIn(String zone) {
        List<Tower> towers = new ArrayList<>();
        for (long from = 0; ; from += PAGE) {
            List<AbiValues> page =
                    view("towersIn", zone, from, PAGE).only().items().toList();
            towers.addAll(registered(page));
            if (page.size() < PAGE) {
                return towers;
            }
        }
    }

    private AbiValues view(String function, Object... arguments) {
        return TowerCalls.ABI.view(contract, function, arguments);
    }

    private static List<Tower> registered(List<AbiValues> page) {
        return page.stream().map(TowerViews::tower).filter(Tower::stands).toList();
    }

    private static Tower tower(AbiValues out) {
        Tower.Judgement judgement = new Tower.Judgement(
                out.get("verdict").asEnum(Tower.Verdict.values()),
                out.get("judgedHeight").asLong(),
                out.get("proofs").asInt(),
                out.get("run").asInt(),
                out.get("sentence").asInt());
        return new Tower(
                out.get("operator").asAddress(),
                out.get("nodeKey").asAddress(),
                out.get("zone").asText(),
                out.get("node").asText(),
                out.get("height").asLong(),
                out.get("tip").asWord(),
                out.get("registeredSlot").asLong(),
                out.get("lastSlot").asLong(),
                judgement,
                out.get("electedAt").asLong(),
                out.get("earned").asWord());
    }
}
