// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import net.statemesh.cli.Session;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.tree.Leaves;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Parameters;

/** {@code settlement leaves}. */
final class ShowLeaves extends PotCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "ROOT",
            description = "A pending or earlier root (default: the last final one).")
    private @Nullable String root;

    ShowLeaves(Session session) {
        super(session);
    }

    @Override
    public Integer call() {
        try (ZonePot pot = open()) {
            Leaves leaves = root != null
                    ? pot.leaves(HexArguments.hash("ROOT", root))
                    : pot.finalLeaves()
                            .orElseThrow(() -> PaymentErrors.error(
                                    PaymentErrors.NO_LEAVES,
                                    "The zone has no final root yet.",
                                    "statemesh settlement status"));
            return report(Json.tree(leaves), leaves.toJson());
        }
    }
}
