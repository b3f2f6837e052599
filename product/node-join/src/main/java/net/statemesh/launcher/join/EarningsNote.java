// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.chain.OperatorMachine;
import net.statemesh.evm.type.Address;

/** Saves what {@code node earnings} needs without root, and after the machine has left. */
final class EarningsNote {
    private static final String STEP = "earnings";

    private EarningsNote() {}

    /** A failure stops neither a join nor a leave, because the earnings stay on the chain. */
    static void save(Membership membership, Steps steps) {
        try {
            OperatorMachine.THIS
                    .remember(
                            membership.zone(),
                            membership.node(),
                            membership.rpc(),
                            Address.ofHex(membership.operator()))
                    .ifPresent(saved -> steps.done(
                            STEP,
                            "they belong to " + saved.payee()
                                    + "; claim them here, also after leaving: statemesh node earnings --claim"));
        } catch (StateMeshException e) {
            steps.warn(
                    STEP,
                    "the address of the zone's billing service was not saved: " + e.sentence()
                            + " If 'statemesh node earnings' fails, a user of the zone can pay the tower's owner with: statemesh wallet claim ADDRESS");
        }
    }
}
