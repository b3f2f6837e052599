// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Optional;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.Facts;
import net.statemesh.client.Amounts;
import net.statemesh.client.ChainClient;
import net.statemesh.contracts.Tower;
import net.statemesh.contracts.TowerViews;
import net.statemesh.evm.type.Address;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code node earnings}. */
@Command(mixinStandardHelpOptions = true)
public final class TowerEarnings extends TowerVerb {
    @Mixin
    private final WorkloadEarnings workloads;

    private final OperatorMachine machine;

    /** Shows only the tower's rewards. */
    public TowerEarnings(Session session) {
        this(session, new Unbilled());
    }

    public TowerEarnings(Session session, WorkloadEarnings workloads) {
        this(session, workloads, OperatorMachine.THIS);
    }

    public TowerEarnings(Session session, WorkloadEarnings workloads, OperatorMachine machine) {
        super(session);
        this.workloads = workloads;
        this.machine = machine;
    }

    @Command
    private static final class Unbilled implements WorkloadEarnings {
        @Override
        public Optional<Report> of(ChainClient chain, Address payee, boolean isCurrentZone) {
            return Optional.empty();
        }
    }

    @Override
    public Integer call() {
        Optional<EarningsRecord> left = left();
        Optional<WorkloadEarnings.Report> report = left.flatMap(zone -> workloads.afterLeaving(zone, options.rpc()));
        if (report.isEmpty()) {
            return super.call();
        }
        show(left.orElseThrow(), report.get());
        return 0;
    }

    /**
     * Returns the record of a zone that this machine has left. A user with a current zone gets it only by giving both
     * the node and {@code --zone}.
     */
    private Optional<EarningsRecord> left() {
        boolean hasZone =
                session.context().data().isPresent() || session.context().isLoggedIn();
        return hasZone && !options.namesZone()
                ? Optional.empty()
                : machine.left(options.zone()).filter(zone -> name == null ? !hasZone : zone.isNamed(name));
    }

    private void show(EarningsRecord left, WorkloadEarnings.Report report) {
        if (output.format().isDocument()) {
            ObjectNode document = JsonNodeFactory.instance
                    .objectNode()
                    .put("node", left.node())
                    .put("operator", left.operator().toString())
                    .put("owner", left.payee().toString())
                    .put("left", true);
            document.set("workloads", report.document());
            session.console().result(Documents.text(document, output.format()));
            return;
        }
        Facts facts = new Facts(session.console());
        facts.say("Node", left.node() + " has left zone " + left.zone());
        facts.say("Owner", left.payee().toString());
        facts.say("Workloads", report.text());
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
        workloads(view).ifPresent(report -> document.set("workloads", report.document()));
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
        view.sayRewarded(facts);
        facts.say("Balance", Amounts.text(view.chain().balanceWei(tower.operator())) + " of " + tower.operator());
        view.sayHolding(facts);
        workloads(view).ifPresent(report -> facts.say("Workloads", report.text()));
    }

    private Optional<WorkloadEarnings.Report> workloads(TowerView view) {
        Address payee = view.holding()
                .map(TowerViews.Holding::owner)
                .orElse(view.tower().operator());
        return workloads.of(view.chain().node(), payee, !options.namesZone());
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
