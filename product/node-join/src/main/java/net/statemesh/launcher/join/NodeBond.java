// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.Amounts;
import net.statemesh.client.ChainClient;
import net.statemesh.client.ChainClientErrors;
import net.statemesh.client.ChainState;
import net.statemesh.client.Submission;
import net.statemesh.contracts.Bond;
import net.statemesh.contracts.BondCalls;
import net.statemesh.contracts.ContractsV3;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.join.EnrollmentErrors;

/** Locks and returns the bond of one node key in one zone. Both can be repeated. */
record NodeBond(ChainClient chain, String zone, SigningKey payer, Steps steps) {
    private static final String STEP = "bond";
    private static final long MARGIN_GAS = 150_000;
    private static final Duration PENDING_TIMEOUT = Duration.ofSeconds(30);

    /** Covers an applicant's notice period of five minutes. */
    private static final Duration MAX_WAIT = Duration.ofMinutes(6);

    /** Returns how much must be added to the bond. It fails if the bond is another account's. */
    BigInteger missingWei(ChainState state, Address nodeKey, BigInteger wantedWei) {
        Optional<Bond> bond = state.bonds().bondOf(zone, nodeKey);
        if (bond.isPresent() && !bond.get().payer().equals(payer.address())) {
            throw EnrollmentErrors.error(
                    JoinErrors.JOINED_OTHERWISE,
                    "the account " + bond.get().payer() + " has already paid this machine's bond in " + zone + ".",
                    "use its key with --owner-key or --operator-key as before, or return the bond first: statemesh node leave");
        }
        return wantedWei
                .subtract(bond.map(each -> each.amountWei().toBigInteger()).orElse(BigInteger.ZERO))
                .max(BigInteger.ZERO);
    }

    /** The amount and the signature's nonce come from the same block, so the chain accepts only one of two attempts. */
    void lock(SigningKey nodeKey, BigInteger wantedWei) {
        boolean _ = chain.awaitNonePending(payer.address(), PENDING_TIMEOUT);
        ChainState state = ChainState.at(chain);
        BigInteger missing = missingWei(state, nodeKey.address(), wantedWei);
        if (missing.signum() > 0
                || own(state, nodeKey.address()).filter(Bond::isLocked).isEmpty()) {
            send(
                    BondCalls.lock(
                            state.chainId(),
                            payer.address(),
                            zone,
                            nodeKey,
                            state.bonds().nonceOf(nodeKey.address())),
                    missing);
        }
        steps.done(
                STEP,
                Amounts.text(wantedWei) + " is locked; if this machine is lost: "
                        + recoveryCommand(zone, nodeKey.address().toString()));
    }

    /**
     * Withdraws the bond, or returns false if its notice period is too long to wait for.
     *
     * @param revocation how long to wait for the zone to release the bond, which makes a notice unnecessary
     */
    boolean release(Address nodeKey, Duration revocation) throws InterruptedException {
        boolean _ = chain.awaitNonePending(payer.address(), PENDING_TIMEOUT);
        if (!steps.endsWithin(
                STEP,
                revocation,
                () -> own(ChainState.at(chain), nodeKey)
                        .filter(Bond::isLocked)
                        .map(_ -> "the zone has not released it yet"))) {
            send(BondCalls.giveNotice(zone, nodeKey), BigInteger.ZERO);
        }
        ChainState state = ChainState.at(chain);
        Optional<Bond> bond = own(state, nodeKey);
        if (bond.isEmpty()) {
            return true;
        }
        String later = "its notice period ends at "
                + bond.get().returnableAt().map(Instant::toString).orElse("a later block")
                + "; from then on, this also returns it: statemesh node leave (with --owner-key, if the join had it)";
        if (!bond.get().isReturnable(state.time().plus(MAX_WAIT))
                || !steps.endsWithin(STEP, MAX_WAIT, () -> Optional.of(later).filter(_ -> isHeld(nodeKey)))) {
            steps.warn(STEP, later);
            return false;
        }
        send(BondCalls.withdraw(zone, nodeKey), BigInteger.ZERO);
        steps.done(STEP, Amounts.text(bond.get().amountWei().toBigInteger()) + " is returned to " + payer.address());
        return true;
    }

    static String leaveCommand(boolean needsOwnerKey) {
        return "statemesh node leave" + (needsOwnerKey ? " --owner-key FILE" : "");
    }

    static String recoveryCommand(String zone, String nodeKey) {
        return "statemesh chain bond return " + zone + " " + nodeKey + " --key FILE --rpc URL";
    }

    private boolean isHeld(Address nodeKey) {
        ChainState state = ChainState.at(chain);
        return own(state, nodeKey)
                .filter(bond -> !bond.isReturnable(state.time()))
                .isPresent();
    }

    private Optional<Bond> own(ChainState state, Address nodeKey) {
        return state.bonds().bondOf(zone, nodeKey).filter(bond -> bond.payer().equals(payer.address()));
    }

    private void send(Bytes input, BigInteger wei) {
        Submission submission =
                new Submission(chain::call, payer, Optional.of(ContractsV3.BONDS.address()), wei, input);
        String hash = submission.send(submission.estimate(MARGIN_GAS));
        if (!chain.awaitReceipt(hash).path("status").asText().equals("0x1")) {
            throw new StateMeshException(
                    ChainClientErrors.REFUSED,
                    "The chain rejected the bond's transaction, because its state changed in the meantime.",
                    List.of(hash),
                    List.of("run the command again"));
        }
    }
}
