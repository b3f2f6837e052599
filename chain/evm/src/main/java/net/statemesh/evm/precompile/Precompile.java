// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.precompile;

import java.util.Optional;
import net.statemesh.evm.type.Bytes;

/** A built-in contract whose output depends only on its input. */
public interface Precompile {
    /** Returns the cost, or {@link Long#MAX_VALUE} for an unaffordable input. */
    long gas(Bytes input);

    /** Returns the output, or empty if the call fails, which consumes all its gas. */
    Optional<Bytes> run(Bytes input);
}
