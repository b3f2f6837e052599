// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import java.util.List;
import java.util.stream.Stream;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.block.SystemCall;

/** The content of a block: system calls, then transactions. */
record Content(List<SystemCall> calls, List<SignedTransaction> transactions) {
    static final Content NONE = new Content(List.of(), List.of());

    static Content of(SystemCall... calls) {
        return new Content(List.of(calls), List.of());
    }

    Content then(Content more) {
        return new Content(
                Stream.concat(calls.stream(), more.calls.stream()).toList(),
                Stream.concat(transactions.stream(), more.transactions.stream()).toList());
    }
}
