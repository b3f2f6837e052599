// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.gossip;

import java.io.IOException;
import net.statemesh.evm.type.Word;

/** Thrown when a peer has a different genesis hash, and thus another network file. */
final class OtherChainException extends IOException {
    private static final long serialVersionUID = 1;

    OtherChainException(Word theirs, Word own) {
        super("its chain begins with block " + theirs + ", and this one with " + own
                + ": all nodes of a network need the same network file, rules included");
    }
}
