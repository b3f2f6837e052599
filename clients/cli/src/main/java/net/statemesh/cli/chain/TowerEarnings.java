// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.time.Duration;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.Facts;
import net.statemesh.client.Amounts;
import net.statemesh.contracts.Tower;
import picocli.CommandLine.Command;

/** {@code node earnings}. */
@Command(mixinStandardHelpOptions = true)
public final class TowerEarnings extends TowerVerb {
    public TowerEarnings(Session session) {
        super(session);
    }

    @Override
    ObjectNode document(TowerView view) {
        Tower tower = view.tower();
        ObjectNode document = JsonNodeFactory.instance
                .objectNode()
                .put("node", tower.node())
                .put("operator", tower.operator().toString())
                .put("proofs", tower.height())
                .put("earnedWei", tower.earnedWei().toBigInteger().toString())
                .put("perProofWei", perProofWei(view).toString())
                .put("perDayWei", perDayWei(view).toString())
                .put("balanceWei", view.chain().balanceWei(tower.operator()).toString());
        return view.withHolding(document);
    }

    @Override
    void say(TowerView view, Facts facts) {
        Tower tower = view.tower();
        facts.say("Node", tower.node() + " in zone " + tower.zone());
        facts.say(
                "Earned",
                Amounts.text(tower.earnedWei().toBigInteger()) + " for " + tower.height()
                        + " proofs, before gas; paid with each proof");
        facts.say("Rate", Amounts.text(perProofWei(view)) + " a proof · " + Amounts.text(perDayWei(view)) + " a day");
        facts.say("Balance", Amounts.text(view.chain().balanceWei(tower.operator())) + " of " + tower.operator());
        view.sayHolding(facts);
    }

    private static BigInteger perProofWei(TowerView view) {
        return view.zone().clock().rewardWei().toBigInteger();
    }

    private static BigInteger perDayWei(TowerView view) {
        return perProofWei(view)
                .multiply(BigInteger.valueOf(
                        Duration.ofDays(1).toSeconds() / view.zone().rules().slotSeconds()));
    }
}
