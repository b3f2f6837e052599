// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.attest;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.bridge.BridgeErrors;
import net.statemesh.bridge.route.Bridge;
import net.statemesh.bridge.route.Direction;
import net.statemesh.bridge.route.Gateway;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Transactor;

/**
 * Pauses both ends if one accepts more or other transfers than the other has sent, or if a token's balances do not back
 * an end. One thread calls it.
 */
public final class Watcher {
    /** How far the clock of one chain may be ahead of the other's. */
    private static final long CLOCK_SKEW_SECONDS = 15;

    private record Suspicion(long receivedMicros, long timeSeconds) {}

    private final Bridge bridge;
    private final SigningKey guardian;
    private final Map<Direction, Suspicion> suspicions = new HashMap<>();
    private final List<Supplier<Optional<String>>> checks;

    public Watcher(Bridge bridge, SigningKey guardian, long homeLogBlocks, long foreignLogBlocks) {
        this.bridge = bridge;
        this.guardian = guardian;
        checks = List.of(
                () -> mismatch(Direction.WITHDRAWAL),
                () -> mismatch(Direction.DEPOSIT),
                new PaymentAudit(bridge, Direction.WITHDRAWAL, foreignLogBlocks)::forgery,
                new PaymentAudit(bridge, Direction.DEPOSIT, homeLogBlocks)::forgery);
    }

    /** Throws {@link BridgeErrors#MISMATCH} for as long as a mismatch lasts. */
    public void check() {
        Optional<String> finding = firstFinding();
        if (finding.isPresent()) {
            List<String> failures = pause(bridge, chain -> Transactor.exclusive(chain, guardian));
            throw PaymentErrors.error(
                    BridgeErrors.MISMATCH,
                    finding.get() + " " + (failures.isEmpty() ? "The bridge is paused." : String.join(" ", failures)));
        }
        requireCurrentNodes();
        requireAbleToPause();
    }

    /** A node that has stopped still responds, and would make every check pass. */
    private void requireCurrentNodes() {
        long lead =
                bridge.home().block().timeSeconds() - bridge.foreign().block().timeSeconds();
        if (Math.abs(lead) > Attester.MAX_LAG.toSeconds()) {
            throw PaymentErrors.error(
                    BridgeErrors.STOPPED,
                    "The watcher has seen no block of chain "
                            + (lead > 0 ? bridge.vault() : bridge.minter())
                                    .end()
                                    .chainId() + " for more than " + Attester.MAX_LAG.toMinutes()
                            + " minutes, so the chain or its node has stopped.");
        }
    }

    private void requireAbleToPause() {
        for (Gateway gateway : bridge.ends()) {
            if (!gateway.contract().view("isGuardian", guardian.address()).asBoolean()
                    || gateway.chain().balanceWei(guardian.address()).signum() == 0) {
                throw PaymentErrors.error(
                        BridgeErrors.STOPPED,
                        "The watcher would be unable to pause chain "
                                + gateway.end().chainId() + ", because " + guardian.address()
                                + " is not a guardian or has no gas there.");
            }
        }
    }

    /** Pauses each end even if the other fails, and returns the failures. */
    public static List<String> pause(Bridge bridge, Function<Chain, Transactor> guardian) {
        List<String> failures = new ArrayList<>();
        for (Gateway gateway : bridge.ends()) {
            try {
                if (!gateway.contract().view("paused").asBoolean()) {
                    guardian.apply(gateway.chain().require(gateway.end().chainId()))
                            .send(gateway.contract().call("pause"));
                }
            } catch (StateMeshException e) {
                failures.add("Chain " + gateway.end().chainId() + " is not paused. " + e.sentence());
            }
        }
        return failures;
    }

    /** A check that fails must not keep the others from running. */
    private Optional<String> firstFinding() {
        List<RuntimeException> failures = new ArrayList<>();
        for (Supplier<Optional<String>> check : checks) {
            try {
                Optional<String> finding = check.get();
                if (finding.isPresent()) {
                    return finding;
                }
            } catch (RuntimeException e) {
                failures.add(e);
            }
        }
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
        return Optional.empty();
    }

    /** A source node that lags would look like a theft, so it must first have passed the time of the payment. */
    static boolean hasPassed(Chain.Block sourceHead, long paymentSeconds) {
        return sourceHead.timeSeconds() >= paymentSeconds + CLOCK_SKEW_SECONDS;
    }

    private Optional<String> mismatch(Direction direction) {
        Gateway target = bridge.target(direction);
        Gateway.Status status = target.status();
        if (!status.backed()) {
            return Optional.of(
                    "The token's balances on chain " + target.end().chainId() + " do not match the bridge's totals.");
        }
        Suspicion seen = suspicions.computeIfAbsent(
                direction,
                _ -> new Suspicion(
                        status.receivedMicros(), target.chain().block().timeSeconds()));
        Gateway source = bridge.source(direction);
        Chain.Block head = source.chain().block();
        long sent = source.atBlock(head.number()).status().sentMicros();
        if (Math.min(seen.receivedMicros(), status.receivedMicros()) <= sent) {
            suspicions.remove(direction);
        } else if (hasPassed(head, seen.timeSeconds())) {
            return Optional.of("Chain " + target.end().chainId() + " has paid " + status.receivedMicros()
                    + " micro-dollars, but only " + sent + " were sent to it.");
        }
        return Optional.empty();
    }
}
