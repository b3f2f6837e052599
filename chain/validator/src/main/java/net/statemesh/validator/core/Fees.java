// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import net.statemesh.evm.type.Word;
import net.statemesh.ledger.store.Reading;

/** Predicts the base fee for clients. */
public final class Fees {
    private Fees() {}

    /** Returns the base fee, in wei per gas, of a block that is created now. */
    public static Word next(Reading reading, ChainRules rules, long nowMillis) {
        Progress progress = ChainRecords.progress(reading);
        long elapsedMillis = Math.max(0, nowMillis - progress.blockMillis());
        return BaseFee.of(rules, BaseFee.excessAfter(rules, progress.excessGas(), elapsedMillis));
    }
}
