// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.collect;

import net.statemesh.metering.evidence.Evidence;

/**
 * Durable storage for evidence. The collector verifies nodes' records first, calls it from one thread, and retries
 * after an unchecked exception.
 */
public interface EvidenceStore {
    /** Stores the evidence durably, unless its {@link Evidence#id()} is already stored. */
    void add(Evidence evidence);

    /** The highest stored sequence number of a source, or 0. */
    long lastSequence(String source);
}
