// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.escrow;

import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.billing.ledger.FormerTotals;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.billing.ledger.PotWallets;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.settle.Settlement;

/**
 * The pots to which a ledger is tied, and their running settlement.
 *
 * @param former the first-version pot from which the zone has migrated
 */
record PotLink(PaymentsContract current, Optional<PaymentsContract> former, Settlement settlement) {
    /** Ties the ledger to the zone's pot, migrates it if the pot's owner has opened a successor, and starts the settlement. */
    static PotLink connect(Ledger ledger, EscrowLedger shared, Escrow escrow, InstantSource clock) {
        PaymentsContract first = firstPot(ledger, escrow.open(ledger));
        shared.bind(nameOf(first), first.pot().version(), escrow.configured().isEmpty());
        Optional<PaymentsContract> successor = ledger.read(sql -> new FormerTotals(sql).apply())
                ? Optional.of(successorOf(first))
                : openedSuccessor(first, escrow);
        PaymentsContract current = successor.orElse(first);
        if (current.pool().isEmpty()) {
            return new PotLink(first, Optional.empty(), Settlement.start(first, escrow.settlerKey(), shared));
        }
        escrow.limitZoneWallet(current);
        String name = nameOf(current);
        ledger.write(sql -> {
            if (!new PotWallets(sql).apply()) {
                FormerEscrow.migrate(sql, name);
            }
        });
        FormerEscrow former = new FormerEscrow(ledger, shared, clock);
        return new PotLink(
                current,
                successor.map(_ -> first),
                Settlement.start(
                        current.pool().orElseThrow(),
                        escrow.settlerKey(),
                        new PoolEscrow(ledger, shared, clock),
                        successor.map(_ -> new Settlement.Former(first.pot(), former, former))));
    }

    /** Returns whether the owner of a first-version pot has opened its successor for the zone's settler. */
    boolean canMigrate(Escrow escrow) {
        return openedSuccessor(current, escrow).isPresent();
    }

    List<PaymentsContract> pots() {
        return Stream.concat(Stream.of(current), former.stream()).toList();
    }

    /** After a migration, the administrator may configure either pot. */
    private static PaymentsContract firstPot(Ledger ledger, PaymentsContract configured) {
        Pot pot = configured.pot();
        String[] bound = ledger.read(EscrowLedger::firstEscrow).split("/", -1);
        boolean isSuccessor = pot.version() == 2
                && bound.length > 2
                && bound[0].equals(Long.toString(pot.chainId()))
                && bound[2].equals(pot.zone().toString());
        return Optional.of(configured)
                .filter(_ -> isSuccessor)
                .map(_ -> new PaymentsContract(
                        configured.chain(), new Pot(pot.chainId(), Address.ofHex(bound[1]), pot.token(), pot.zone())))
                .filter(PaymentsContract::exists)
                .orElse(configured);
    }

    private static Optional<PaymentsContract> openedSuccessor(PaymentsContract first, Escrow escrow) {
        return Optional.of(successorOf(first))
                .filter(next -> first.pool().isEmpty()
                        && next.exists()
                        && next.state().settler().equals(escrow.settlerKey().address()));
    }

    private static PaymentsContract successorOf(PaymentsContract first) {
        return new PaymentsContract(first.chain(), first.pot().successor());
    }

    private static String nameOf(PaymentsContract contract) {
        Pot pot = contract.pot();
        return pot.chainId() + "/" + pot.payments() + "/" + pot.zone() + "/"
                + contract.state().openedBlock();
    }
}
