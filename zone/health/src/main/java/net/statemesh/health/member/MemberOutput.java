// SPDX-License-Identifier: Apache-2.0
package net.statemesh.health.member;

import net.statemesh.health.protocol.Envelope;

/** An action that the node must perform. */
public sealed interface MemberOutput {
    record Send(Envelope envelope) implements MemberOutput {}

    /** Probes the target's machine. Report a response through {@link Member#machineAnswered}. */
    record Knock(long round, int target) implements MemberOutput {}

    /** The lease was acquired or lost. After a loss, the node must first release its exclusive resources. */
    record Lease(boolean held) implements MemberOutput {}

    /** Persists the incarnation, so that the next one is higher. */
    record Incarnation(long incarnation) implements MemberOutput {}
}
