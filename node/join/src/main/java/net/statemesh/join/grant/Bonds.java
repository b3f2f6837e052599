// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.grant;

import java.math.BigInteger;

/** The bonds for this zone, as the control machine's own chain node sees them. */
@FunctionalInterface
public interface Bonds {
    /**
     * The bond of a node key at a block.
     *
     * @param owner in lower case; empty if there is no bond
     * @param isLocked false once its withdrawal has begun
     */
    record Seen(long block, String owner, BigInteger amountWei, boolean isLocked) {
        boolean covers(String account, BigInteger requiredWei) {
            return owner.equals(account) && amountWei.compareTo(requiredWei) >= 0;
        }
    }

    /** Throws a StateMeshException if the chain node is unavailable or behind. */
    Seen of(String nodeKey);
}
