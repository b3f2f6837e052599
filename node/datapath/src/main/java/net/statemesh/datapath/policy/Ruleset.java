// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.policy;

import java.util.List;

/**
 * The rules for one direction of a pod's traffic. The eBPF programs have fixed rules that take precedence: they admit
 * trusted machines, and restrict egress to machines and to the Internet.
 *
 * @param isOpen whether no policy restricts this direction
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
