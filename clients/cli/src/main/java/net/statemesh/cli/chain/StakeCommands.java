// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.client.Amounts;
import net.statemesh.client.ChainState;
import net.statemesh.contracts.ContractsV2;
import net.statemesh.contracts.StakeCalls;
import net.statemesh.contracts.StakeViews;
import net.statemesh.evm.type.Word;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for existing stake: {@code chain unstake}, {@code withdraw}, {@code claim} and {@code reactivate}. */
final class StakeCommands {
    private StakeCommands() {}

    static long validatorId(String text) {
        if (!text.matches("[1-9][0-9]{0,8}")) {
            throw ChainErrors.badValue("The validator ID", text, "a number that 'statemesh chain validators' shows");
        }
        return Long.parseLong(text);
    }

    static BigInteger amount(String text) {
        BigInteger wei = Amounts.parse(text);
        if (wei.signum() == 0 || wei.bitLength() > 128) {
            throw ChainErrors.badValue("The amount", text, "more than 0 and less than 2^128 wei");
        }
        return wei;
    }

    private static ObjectNode describe(ObjectNode document, StakeViews.Withdrawal withdrawal) {
        return document.put("request", withdrawal.request())
                .put("validator", withdrawal.validator())
                .put("amountWei", withdrawal.amountWei().toBigInteger().toString())
                .put("notBefore", withdrawal.time().toString());
    }

    static final class Unstake extends ContractCommand {
        @Parameters(index = "0", paramLabel = "AMOUNT", description = "Amount in MESH, or 'all'.")
        private String amount = "";

        @Option(names = "--validator", required = true, paramLabel = "ID", description = "ID of the validator.")
        private String validator = "";

        Unstake(Session session) {
            super(session);
        }

        @Override
        public Integer call() {
            long id = validatorId(validator);
            Optional<Word> part = amount.equals("all") ? Optional.empty() : Optional.of(Word.of(amount(amount)));
            Sender sender = sender();
            StakeViews before = sender.state().stakes();
            boolean isOwner = before.ownerOf(id).equals(sender.address());
            Word staked = before.delegationOf(id, sender.address()).stakedWei();
            if (staked.equals(Word.ZERO)) {
                throw new StateMeshException(
                        ChainErrors.REFUSED,
                        "The account " + sender.address() + " has no stake on validator " + id + ".",
                        "pass the staker's key with --key FILE",
                        "if you have unstaked already: statemesh chain withdraw");
            }
            Word wei = part.orElse(staked);
            ObjectNode result = sender.call(ContractsV2.STAKING, StakeCalls.undelegate(id, wei));
            StakeViews.Withdrawal withdrawal =
                    sender.state().stakes().withdrawalsOf(sender.address()).getLast();
            if (isOwner && wei.equals(staked)) {
                session.console()
                        .progress(
                                "Keep the validator running until 'statemesh chain validators' no longer lists it. The chain may need its vote until then.");
            }
            return report(
                    describe(result, withdrawal),
                    "Unstaked " + Amounts.text(wei.toBigInteger()) + ". Run 'statemesh chain withdraw' after "
                            + withdrawal.time() + ", once the stake has stopped voting.");
        }
    }

    static final class Withdraw extends ContractCommand {
        Withdraw(Session session) {
            super(session);
        }

        @Override
        public Integer call() {
            Sender sender = sender();
            ChainState chain = sender.state();
            List<ObjectNode> documents = new ArrayList<>();
            StringJoiner text = new StringJoiner("\n")
                    .setEmptyValue("The account " + sender.address() + " has nothing to withdraw.");
            for (StakeViews.Withdrawal each : chain.stakes().withdrawalsOf(sender.address())) {
                boolean isEarly = chain.time().isBefore(each.time());
                boolean isDue = !isEarly && !each.isHeld();
                ObjectNode result = isDue
                        ? sender.call(ContractsV2.STAKING, StakeCalls.withdraw(each.request()))
                        : JsonNodeFactory.instance.objectNode();
                documents.add(describe(result, each).put("withdrawn", isDue));
                String wait = isEarly
                        ? "locked until " + each.time()
                        : "locked for further epochs, because it votes or has voted recently";
                text.add(Amounts.text(each.amountWei().toBigInteger()) + " from validator " + each.validator() + ": "
                        + (isDue ? "withdrawn, less any slashing penalty" : wait));
            }
            return report(JsonNodeFactory.instance.arrayNode().addAll(documents), text.toString());
        }
    }

    static final class Claim extends ContractCommand {
        @Parameters(index = "0", paramLabel = "ID", description = "ID of the validator.")
        private String validator = "";

        Claim(Session session) {
            super(session);
        }

        @Override
        public Integer call() {
            long id = validatorId(validator);
            Sender sender = sender();
            return report(
                    sender.call(ContractsV2.STAKING, StakeCalls.claimRewards(id)),
                    "Claimed the rewards. The account now has "
                            + Amounts.text(sender.state().balanceWei(sender.address())) + ".");
        }
    }

    static final class Reactivate extends ContractCommand {
        @Parameters(index = "0", paramLabel = "ID", description = "ID of the validator.")
        private String validator = "";

        Reactivate(Session session) {
            super(session);
        }

        @Override
        public Integer call() {
            long id = validatorId(validator);
            return report(
                    sender().call(ContractsV2.STAKING, StakeCalls.reactivate(id)),
                    "Validator " + id + " can be elected again from the next epoch on.");
        }
    }
}
