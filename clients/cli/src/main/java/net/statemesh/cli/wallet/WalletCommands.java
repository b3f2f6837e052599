// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import static net.statemesh.cli.CommandEntry.group;
import static net.statemesh.cli.CommandEntry.leaf;

import net.statemesh.cli.CommandEntry;
import net.statemesh.cli.bill.BillCommands;
import net.statemesh.cli.chain.TowerEarnings;

/** Lists the commands of this package. */
public final class WalletCommands {
    private WalletCommands() {}

    public static CommandEntry wallet() {
        return group(
                "wallet",
                "Deposit, withdraw and claim stablecoins.",
                leaf("balance", "Show a wallet's tokens, billing balance and earnings.", Balance::new),
                BillCommands.walletStatement(),
                leaf("deposit", "Move tokens from your wallet to your billing balance.", Deposit::new),
                leaf("withdraw", "Move your billing balance back to your wallet.", Withdraw::new),
                leaf("limit", "Set the most that the zone can charge your wallet per hour.", SetLimit::new),
                leaf("move", "Move your billing balance from the zone's former pot to its new one.", Move::new),
                leaf("send", "Send tokens to another wallet. The gas costs MESH.", SendTokens::new),
                leaf("claim", "Pay out a wallet's settled earnings and withdrawals.", Claim::new),
                leaf("exit", "Recover your balance without the zone's help.", Exit::new));
    }

    public static CommandEntry settlement() {
        return group(
                "settlement",
                "Inspect and dispute what a zone posts to the chain.",
                leaf("status", "Show the zone's pot and its latest roots.", SettlementStatus::new),
                leaf("leaves", "Print the totals of all wallets as JSON.", ShowLeaves::new),
                leaf("watch", "Verify each root, claim earnings, and alert or dispute.", Watch::new),
                leaf("dispute", "Freeze the pending root against a bond.", Dispute::new),
                leaf("resolve", "Decide a dispute as the zone's arbiter.", Resolve::new),
                leaf("open", "Open a zone's pot, or change its settler.", OpenPot::new),
                CommandEntry.leaf(
                        "test-dollars",
                        "Deploy a stablecoin without value, for a test network.",
                        CreateTestDollars::new),
                leaf("migrate", "Open the second-version pot of a zone that has a first-version one.", Migrate::new),
                leaf("hold-back", "Set how long the zone holds earnings back (administrators only).", HoldBack::new));
    }

    public static CommandEntry nodeEarnings() {
        return leaf(
                "earnings",
                "Show and claim what a node has earned.",
                session -> new TowerEarnings(session, new NodeEarnings(session)));
    }
}
