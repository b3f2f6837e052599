// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.bridge;

import static net.statemesh.cli.CommandEntry.leaf;

import net.statemesh.bridge.route.Decision;
import net.statemesh.cli.CommandEntry;

/** Lists the commands of this package. */
public final class BridgeCommands {
    private BridgeCommands() {}

    public static CommandEntry group() {
        return CommandEntry.group(
                "bridge",
                "Move stablecoins from and to another chain.",
                leaf("deposit", "Bring tokens to your wallet or your billing balance.", BridgeDeposit::new),
                leaf("withdraw", "Take tokens from your wallet to the other chain.", BridgeWithdraw::new),
                leaf("status", "Show the supply and the attesters, or what a transfer waits for.", BridgeStatus::new),
                leaf("relay", "Complete a transfer and pay its gas.", BridgeRelay::new),
                leaf("deploy", "Deploy the contracts of a new route.", BridgeDeploy::new),
                leaf("pause", "Stop all transfers, as a guardian.", BridgePause::new),
                leaf("approve", "Sign a resumption or a new policy, as an attester.", BridgeApprove::new),
                leaf(
                        "resume",
                        "End a pause with the attesters' approvals, as a guardian.",
                        session -> new BridgeDecide(session, Decision.RESUME)),
                leaf(
                        "reconfigure",
                        "Install the route file's attesters and limits, as a guardian.",
                        session -> new BridgeDecide(session, Decision.RECONFIGURE)));
    }
}
