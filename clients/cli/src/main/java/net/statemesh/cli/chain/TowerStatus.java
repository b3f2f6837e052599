// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.node.NodeReputation;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.Facts;
import net.statemesh.client.Amounts;
import net.statemesh.client.MissingAdmission;
import net.statemesh.contracts.Tower;
import net.statemesh.evm.type.Address;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/** {@code node status} shows whether a node is elected, and if not, why. */
@Command(mixinStandardHelpOptions = true)
public final class TowerStatus extends TowerVerb {
    /** One command shows towers of one zone in one state, so the draw is simulated once. */
    private @Nullable Map<Address, Double> oddsByOperator;

    private @Nullable Map<String, NodeReputation> nodesByKey;

    public TowerStatus(Session session) {
        super(session);
    }

    @Override
    ObjectNode document(TowerView view) {
        boolean isAdmitted = MissingAdmission.of(view.chain(), view.tower()).isEmpty();
        ObjectNode document = view.withHolding(view.document())
                .put("admitted", isAdmitted)
                .put("balanceWei", balanceWei(view).toString())
                .put("nextChance", nextChance(view).toString());
        odds(view, isAdmitted).ifPresent(odds -> document.put("electionProbability", odds));
        reputation(view).ifPresent(node -> document.put("tier", node.tier()).put("failure", node.failure()));
        return document;
    }

    @Override
    void say(TowerView view, Facts facts) {
        Tower tower = view.tower();
        facts.say("Node", tower.node() + " in zone " + tower.zone());
        facts.say("State", view.state() + " · " + view.standing().why());
        reputation(view).ifPresent(node -> {
            facts.say("Tier", node.tier());
            if (node.failing()) {
                facts.say("Failing", node.failure());
                facts.say(
                        "To do",
                        "its earnings are withheld until it proves its offer: statemesh node reputation "
                                + node.name());
            }
        });
        facts.say("Tower", "height " + tower.height() + " · proofs: " + view.growth());
        facts.say(
                "Epoch",
                view.chain().epoch() + " · ends in " + view.until(view.chain().epochEnd()));
        Optional<MissingAdmission> missing = MissingAdmission.of(view.chain(), tower);
        odds(view, missing.isEmpty())
                .ifPresent(odds -> facts.say(
                        "Odds",
                        (odds == 0 || odds == 1
                                        ? Math.round(100 * odds) + "%"
                                        : "about " + Math.clamp(Math.round(100 * odds), 1, 99) + "%")
                                + " in its next election, if all towers continue as they do now"));
        view.sayHolding(facts);
        BigInteger balance = balanceWei(view);
        facts.say("Operator", tower.operator() + " · " + Amounts.text(balance));
        BigInteger lacking = view.zone().rules().minBalanceWei().toBigInteger().subtract(balance);
        if (lacking.signum() > 0) {
            facts.say("To do", "send the operator " + Amounts.text(lacking) + " or more");
        }
        if (missing.isPresent()) {
            facts.say("Admission", missing.get().problem());
            missing.get().steps().forEach(step -> facts.say("To do", step));
            return;
        }
        view.sayRewarded(facts);
        if (tower.judgement().verdict() == Tower.Verdict.JAILED) {
            facts.say("Sentence", "the tower keeps its bond and height, and the sentence does not lower its rewards");
            facts.say("Pause", "if the zone has excused a 'node pause', the node gets work during the sentence");
        }
        if (view.zone().missesSlots(tower)) {
            facts.say("To do", "start its Tower Service; if it is already running, check its log");
        }
        if (!view.isElected()) {
            facts.say("Next chance", "in " + view.until(nextChance(view)) + ", with a proof in every slot from now on");
        }
    }

    private Optional<NodeReputation> reputation(TowerView view) {
        if (nodesByKey == null) {
            nodesByKey = TowerNodes.read(session);
        }
        return Optional.ofNullable(
                nodesByKey.get(view.tower().nodeKey().toString().toLowerCase(Locale.ROOT)));
    }

    /** Empty on a chain that has not been upgraded, which elects strictly by height. */
    private Optional<Double> odds(TowerView view, boolean isAdmitted) {
        if (!view.chain().hasRegistry()) {
            return Optional.empty();
        }
        if (oddsByOperator == null) {
            oddsByOperator =
                    view.zone().odds(view.chain().towers().towersIn(view.tower().zone()));
        }
        return Optional.of(isAdmitted ? oddsByOperator.getOrDefault(view.tower().operator(), 0.0) : 0.0);
    }

    private static BigInteger balanceWei(TowerView view) {
        return view.chain().balanceWei(view.tower().operator());
    }

    private static Instant nextChance(TowerView view) {
        return view.zone().nextChance(view.tower(), view.chain()).time();
    }
}
