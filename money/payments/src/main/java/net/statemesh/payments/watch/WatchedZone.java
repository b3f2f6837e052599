// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.watch;

import java.util.List;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.tree.Leaves;

/** What a watcher asks of a zone. It trusts no answer, and any method can throw a StateMeshException. */
public interface WatchedZone {
    /** Returns the zone's pot, and its former pot if it has one. */
    List<Pot> pots();

    Leaves leaves(Pot pot, Word root);

    /** Asks the zone to pay for a call, and returns when the call has taken effect. */
    void relay(Pot pot, Call call);
}
