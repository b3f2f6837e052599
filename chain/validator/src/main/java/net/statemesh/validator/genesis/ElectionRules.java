// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.genesis;

import java.util.Locale;
import net.statemesh.contracts.TowerRules;

/** How much of an epoch a node of a development network must prove to stay elected. The genesis fixes it. */
public enum ElectionRules {
    /** A node needs an unbroken run of proofs over more than half of the epoch. */
    STRICT(5_000, 5_000),

    /** One proof is enough. This suits nodes that share a machine, whose load can delay all of their towers. */
    TOLERANT(0, 1);

    final int livenessBasisPoints;
    final int proofsBasisPoints;

    ElectionRules(int livenessBasisPoints, int proofsBasisPoints) {
        this.livenessBasisPoints = livenessBasisPoints;
        this.proofsBasisPoints = proofsBasisPoints;
    }

    /** Returns whether a network elects by these rules. */
    public boolean govern(NetworkDescription network) {
        NetworkDescription.Towers towers = network.towers();
        if (towers == null) {
            return false;
        }
        TowerRules rules = towers.rules();
        return rules.livenessBasisPoints() == livenessBasisPoints && rules.proofsBasisPoints() == proofsBasisPoints;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
