// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.vdf.Discriminant;

/** Reads {@link SystemContracts#TIME_TOWERS} in one state of the chain. An answer of another form is an IllegalArgumentException. */
public final class TowerViews {
    /** Towers in one answer: about 10 million gas, which every node grants a call. */
    private static final int PAGE = 400;

    private final UnaryOperator<Bytes> contract;

    /** @param contract from a call's input to its output */
    public TowerViews(UnaryOperator<Bytes> contract) {
        this.contract = contract;
    }

    public TowerRules rules() {
        ReturnedWords out = ask(new CallData("rules()"));
        return new TowerRules(
                out.count(0),
                out.count(1),
                out.count(2),
                out.count(3),
                out.count(4),
                out.count(5),
                out.count(6),
                out.number(7),
                out.number(8),
                out.word(9),
                out.word(10));
    }

    public Discriminant discriminant() {
        return Discriminant.of(
                new BigInteger(1, ask(new CallData("discriminant()")).bytes(0)));
    }

    public TowerClock clock() {
        ReturnedWords out = ask(new CallData("clock()"));
        return new TowerClock(
                out.number(0), out.number(1), out.number(2), out.count(3), out.count(4) != 0, out.word(5));
    }

    /** How many towers the next judgement looks at. */
    public long listedTowers() {
        return ask(new CallData("listedTowers()")).number(0);
    }

    public Election electionOf(String zone) {
        ReturnedWords out = ask(new CallData("electionOf(string)").add(zone));
        return new Election(out.number(0), out.count(1), out.number(2));
    }

    /** The operator's latest tower, also when it has left. */
    public Optional<Tower> towerOf(Address operator) {
        return Optional.of(tower(
                        ask(new CallData("towerOf(address)").add(operator)).struct(0)))
                .filter(tower -> !tower.zone().isEmpty());
    }

    /** The towers that stand for these keys, in whatever zone. */
    public List<Tower> towersOfNodes(List<Address> nodeKeys) {
        List<Tower> towers = new ArrayList<>();
        for (int from = 0; from < nodeKeys.size(); from += PAGE) {
            List<Address> page = nodeKeys.subList(from, Math.min(from + PAGE, nodeKeys.size()));
            CallData call = new CallData("towersOfNodes(address[])").beginArray(page.size());
            page.forEach(call::add);
            towers.addAll(standing(ask(call).structs(0)));
        }
        return towers;
    }

    /** The towers that stand in a zone, but for those that rest. */
    public List<Tower> towersIn(String zone) {
        List<Tower> towers = new ArrayList<>();
        for (long from = 0; ; from += PAGE) {
            List<ReturnedWords> page = ask(new CallData("towersIn(string,uint256,uint256)")
                            .add(zone)
                            .add(from)
                            .add(PAGE))
                    .structs(0);
            towers.addAll(standing(page));
            if (page.size() < PAGE) {
                return towers;
            }
        }
    }

    private ReturnedWords ask(CallData call) {
        return new ReturnedWords(contract.apply(call.toBytes()));
    }

    private static List<Tower> standing(List<ReturnedWords> page) {
        return page.stream().map(TowerViews::tower).filter(Tower::stands).toList();
    }

    /** Fields as {@code TowerTypes.sol} has them. */
    private static Tower tower(ReturnedWords out) {
        Tower.Judgement judgement =
                new Tower.Judgement(verdict(out.count(10)), out.number(7), out.count(8), out.count(9), out.count(11));
        return new Tower(
                Address.of(out.word(0)),
                Address.of(out.word(13)),
                out.text(15),
                out.text(16),
                out.number(1),
                out.word(12),
                out.number(5),
                out.number(2),
                judgement,
                out.number(6),
                out.word(14));
    }

    private static Tower.Verdict verdict(int number) {
        return Stream.of(Tower.Verdict.values())
                .skip(number)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(number + " is no verdict"));
    }
}
