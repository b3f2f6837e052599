// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.time.Instant;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.Facts;
import net.statemesh.client.Amounts;
import net.statemesh.contracts.Tower;
import picocli.CommandLine.Command;

/** {@code node status}: whether a node is elected, and why not. */
@Command(mixinStandardHelpOptions = true)
public final class TowerStatus extends TowerVerb {
    public TowerStatus(Session session) {
        super(session);
    }

    @Override
    ObjectNode document(TowerView view) {
        return view.document()
                .put("balanceWei", balanceWei(view).toString())
                .put("nextChance", nextChance(view).toString());
    }

    @Override
    void say(TowerView view, Facts facts) {
        Tower tower = view.tower();
        facts.say("Node", tower.node() + " in zone " + tower.zone());
        facts.say("State", view.state() + " · " + view.standing().why());
        facts.say("Tower", "height " + tower.height() + " · proofs: " + view.growth());
        facts.say(
                "Epoch",
                view.chain().epoch() + " · ends in " + view.until(view.chain().epochEnd()));
        BigInteger balance = balanceWei(view);
        facts.say("Operator", tower.operator() + " · " + Amounts.text(balance));
        BigInteger lacking = view.zone().rules().minBalanceWei().toBigInteger().subtract(balance);
        if (lacking.signum() > 0) {
            facts.say("To do", "send the operator " + Amounts.text(lacking) + " or more");
        }
        if (view.zone().missesSlots(tower)) {
            facts.say("To do", "start its Tower Service; if it is already running, check its log");
        }
        if (!view.isElected()) {
            facts.say("Next chance", "in " + view.until(nextChance(view)) + ", with a proof in every slot from now on");
        }
    }

    private static BigInteger balanceWei(TowerView view) {
        return view.chain().balanceWei(view.tower().operator());
    }

    private static Instant nextChance(TowerView view) {
        return view.zone().nextChance(view.tower(), view.chain()).time();
    }
}
