// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import java.util.List;
import java.util.Map;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Word;
import net.statemesh.lachesis.EventId;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.validator.event.SignedEvent;

/**
 * A message between chain nodes. Received fields are untrusted; decoding checks only the format and recovers the
 * signers of events and transactions.
 */
public sealed interface Message {
    /** The sender's status: its epoch, the highest Lamport time in it, and its latest block. */
    record Standing(int epoch, int lamport, long block, Word blockHash) implements Message {}

    /** Events that the sender has created, or that were requested. */
    record Events(List<SignedEvent> events) implements Message {}

    /** Announces events that the sender has. */
    record Known(List<EventId> ids) implements Message {}

    /** Requests events by ID. */
    record Wanted(List<EventId> ids) implements Message {}

    /**
     * Requests an epoch's events in ID order.
     *
     * @param after where to continue; ignored if the receiver is still in that epoch
     * @param known how many events of each validator the sender has, which the response may omit
     */
    record StreamRequest(int epoch, EventId after, Map<Long, Integer> known) implements Message {}

    /** The response to a {@link StreamRequest}. {@code isEnd} means that there are no more events for now. */
    record StreamPart(int epoch, List<SignedEvent> events, boolean isEnd) implements Message {}

    /** Transactions that are forwarded towards validators. */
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

    /** The response to {@link AttestationWanted}, with the sender's signature under its validator id. */
    record Attestation(int events, Map<Long, SigningKey.Signature> signatures) implements Message {}
}
