// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import java.util.List;
import java.util.Map;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Word;
import net.statemesh.lachesis.EventId;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.validator.event.SignedEvent;

/** What nodes tell each other. */
public sealed interface Message {
    /** How far the sender is: its epoch, the highest Lamport time in it, its newest block. */
    record Standing(int epoch, int lamport, long block, Word blockHash) implements Message {}

    /** Events that are new to the sender, or were asked for. */
    record Events(List<SignedEvent> events) implements Message {}

    /** Events that the sender has and others may want. */
    record Known(List<EventId> ids) implements Message {}

    /** Asks for events by name. */
    record Wanted(List<EventId> ids) implements Message {}

    /**
     * Asks for events of an epoch behind this one, in the order of ids.
     *
     * @param known so many of each validator's events the sender has: those are left out
     */
    record StreamRequest(int epoch, EventId after, Map<Long, Integer> known) implements Message {}

    /** Answers it; {@code isEnd} when there are no more for now. */
    record StreamPart(int epoch, List<SignedEvent> events, boolean isEnd) implements Message {}

    /** Transactions for validators to take. */
    record Transactions(List<SignedTransaction> transactions) implements Message {}

    /**
     * Asks for signatures of a block's {@link Certificate}. Only peers that have this block of version 2 or later are asked.
     *
     * @param hops how many more times the request may be passed on
     */
    record SignaturesWanted(long block, int hops) implements Message {}

    /** The signatures of a block that the sender has, by validator id. */
    record Signatures(long block, Map<Long, SigningKey.Signature> signatures) implements Message {}

    /**
     * Asks a peer how many events of a validator it has. Only peers in the same epoch of version 2 or later are asked.
     *
     * @param nonce differs at each start of the sender, so that an earlier attestation cannot be replayed
     */
    record AttestationWanted(long validator, long nonce) implements Message {}

    /** That number, with the signature of the sender by its validator id. */
    record Attestation(int events, Map<Long, SigningKey.Signature> signatures) implements Message {}
}
