// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.policy;

import java.util.List;

/**
 * The rules for one direction of a pod's traffic.
 *
 * @param isOpen whether everything passes, because no policy applies
 */
public record Ruleset(boolean isOpen, List<Rule> rules) {
    /** The kernel evaluates only this many rules. Further rules allow nothing. */
    public static final int MAX_RULES = 256;

    static final Ruleset OPEN = new Ruleset(true, List.of());

    public Ruleset {
        rules = List.copyOf(rules);
    }

    /** Returns the content ID, or 0 if the ruleset is open. */
    public long id() {
        return isOpen ? 0 : ContentId.of(rules);
    }
}
