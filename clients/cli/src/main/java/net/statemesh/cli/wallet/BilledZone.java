// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import java.util.List;
import java.util.function.Supplier;
import net.statemesh.cli.billing.BillingApi;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.tree.Leaves;
import net.statemesh.payments.watch.WatchedZone;

/**
 * A zone as a watcher reaches it through its billing service.
 *
 * @param billing opens a client for one request, so that renewed credentials are used
 */
public record BilledZone(Supplier<BillingApi> billing, Chain chain) implements WatchedZone {
    @Override
    public List<Pot> pots() {
        try (ZonePot zone = open()) {
            return zone.withFormer().stream().map(each -> each.payments().pot()).toList();
        }
    }

    @Override
    public Leaves leaves(Pot pot, Word root) {
        try (ZonePot zone = open()) {
            return select(zone, pot).leaves(root);
        }
    }

    @Override
    public void relay(Pot pot, Call call) {
        try (ZonePot zone = open()) {
            select(zone, pot).relay(call);
        }
    }

    private ZonePot open() {
        return new PotOptions().open(billing, _ -> chain);
    }

    private static ZonePot select(ZonePot zone, Pot pot) {
        return zone.withFormer().stream()
                .filter(each -> each.payments().pot().equals(pot))
                .findFirst()
                .orElseThrow(() -> PaymentErrors.error(
                        PaymentErrors.NO_LEAVES, "The zone no longer serves the pot " + pot.zone() + "."));
    }
}
