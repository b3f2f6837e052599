// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.Amounts;
import net.statemesh.billing.ledger.BilledProject;
import net.statemesh.billing.ledger.HeldEarnings;

/** Lets administrators hold earnings back and return them to customers. {@link Routes} authorizes the calls. */
record Refunds(ProjectAccounts accounts) {
    JsonNode holdBack(String hours) {
        long most = HeldEarnings.MAX_HOLD_BACK.toHours();
        if (!hours.matches("[0-9]{1,2}") || Long.parseLong(hours) > most) {
            throw BillingErrors.invalid("hours", hours, "a whole number from 0 to " + most);
        }
        accounts.ledger().write(sql -> new HeldEarnings(sql).setHoldBack(Duration.ofHours(Long.parseLong(hours))));
        return accounts.zoneSummary();
    }

    JsonNode refund(BilledProject project, Request request, String grantor) {
        long micros = Amounts.parsePositive("amount", request.text("amount"));
        String operator = ProjectAccounts.address(request.text("operator"));
        ProjectAccounts.requireIdAndReason(request.text("id"), request.text("reason"));
        String customer = accounts.zoneWallet().payerOf(project);
        if (customer.isEmpty()) {
            throw new StateMeshException(
                    BillingErrors.INVALID,
                    "The project " + project.name() + " has no wallet that could receive the refund.",
                    "statemesh bill credit AMOUNT");
        }
        String reason = request.text("reason") + " (" + grantor + ")";
        boolean isNew = accounts.ledger()
                .change(sql -> new HeldEarnings(sql).refund(request.text("id"), operator, customer, micros, reason));
        return accounts.summary(project).put("repeated", !isNew);
    }
}
