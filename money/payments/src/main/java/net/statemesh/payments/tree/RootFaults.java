// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.tree;

import java.util.Optional;
import net.statemesh.payments.tree.Leaves.Kind;

/** Finds what is wrong with a root from its leaves alone. Settlers check before they post, and watchers afterwards. */
public final class RootFaults {
    private RootFaults() {}

    /** Returns a reason unless the wallets have earned exactly what they have spent and not got back. */
    public static Optional<String> inSums(Leaves leaves) {
        try {
            long spent = leaves.sum(Kind.SPENT) - leaves.sum(Kind.REFUNDED);
            long earned = leaves.sumCredited();
            return earned == spent
                    ? Optional.empty()
                    : Optional.of("wallets earned " + earned + " micro-dollars but spent " + spent);
        } catch (ArithmeticException _) {
            return Optional.of("the totals exceed what any pot can hold");
        }
    }

    /** Returns a reason if a payable total has fallen. Earlier roots stay claimable, so another wallet would go unpaid. */
    public static Optional<String> inChanges(Leaves before, Leaves next) {
        return before.all().stream()
                .filter(leaf -> leaf.kind() != Kind.SPENT && leaf.kind() != Kind.HELD)
                .filter(leaf -> next.total(leaf.wallet(), leaf.kind()) < leaf.totalMicros())
                .findFirst()
                .map(leaf -> "a total of " + leaf.wallet() + " is lower than in the last final root");
    }
}
