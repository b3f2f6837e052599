// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.ledger;

import java.util.List;
import java.util.Optional;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.price.Amounts;
import net.statemesh.billing.ledger.Account.Kind;
import net.statemesh.postgres.Sql;

/** Grants credits. The zone's wallet funds them, so operators are paid in full. */
public record Credits(Sql sql, ZoneWallet zone) {
    public boolean wasGranted(String id) {
        return new Postings(sql).reasonOf("credit/" + id).isPresent();
    }

    /** Does nothing if this ID already names the same credit, and throws if it names another. */
    public void grant(String id, BilledProject project, long micros, String reason) {
        Postings postings = new Postings(sql);
        String description = Amounts.format(micros) + " for " + project.name() + ": " + reason;
        Optional<String> earlier = postings.reasonOf("credit/" + id);
        if (earlier.isPresent()) {
            if (!earlier.get().equals(description)) {
                throw BillingErrors.invalid("id", id, "a new ID; this one names the credit of " + earlier.get());
            }
            return;
        }
        Book book = postings.ofWallets(List.of(zone.address()));
        long covered =
                book.moveUpTo(Kind.AVAILABLE.of(zone.address()), Kind.CREDIT.of(zone.address(), project.uid()), micros);
        if (covered < micros) {
            throw BillingErrors.invalid(
                    "amount",
                    Amounts.format(micros),
                    "up to " + Amounts.format(covered) + ", the available balance of the zone's wallet "
                            + zone.address());
        }
        postings.post("credit/" + id, description, book);
    }
}
