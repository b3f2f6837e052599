// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.bill;

import java.util.List;
import java.util.Optional;
import net.statemesh.cli.CommandEntry;

/** The {@code bill} commands. */
public final class BillCommands {
    private BillCommands() {}

    public static CommandEntry walletStatement() {
        return CommandEntry.leaf(
                "statement", "Show what a wallet has paid for each project, and its links.", WalletStatement::new);
    }

    public static CommandEntry.Group group() {
        return new CommandEntry.Group(
                "bill",
                "Show a project's charges and balance, and manage how it pays.",
                List.of(
                        CommandEntry.leaf(
                                "verify",
                                "Recompute the bill from signed usage records, and compare it with the chain.",
                                VerifyBill::new),
                        CommandEntry.leaf("link", "Pay for a project from a wallet.", AccountChange.Link::new),
                        CommandEntry.leaf(
                                "unlink", "Stop paying for a project from its wallet.", AccountChange.Unlink::new),
                        CommandEntry.leaf(
                                "limit", "Set or remove a project's monthly spend limit.", AccountChange.Limit::new),
                        CommandEntry.leaf(
                                "webhook",
                                "Set or remove the URL that is warned before a project is paused.",
                                AccountChange.Webhook::new),
                        CommandEntry.leaf(
                                "credit",
                                "Grant a project a credit from the zone's wallet (administrators only).",
                                AccountChange.Credit::new),
                        CommandEntry.leaf(
                                "refund",
                                "Return an operator's held earnings to a project's wallet (administrators only).",
                                AccountChange.Refund::new)),
                Optional.of(ShowBill::new));
    }
}
