// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.protocol;

import net.statemesh.join.EnrollmentErrors;
import net.statemesh.machine.DnsNames;

/** The rule for node names. */
public final class NodeNames {
    /** A certificate's common name has 64 characters, and the longest prefix is {@code statemesh:storage:}. */
    private static final int MAX_CHARS = 46;

    public static final String ACCEPTED = "a DNS label of up to " + MAX_CHARS + " characters from a-z, 0-9 and -";

    private NodeNames() {}

    public static boolean isValid(String name) {
        return name.length() <= MAX_CHARS && DnsNames.isLabel(name);
    }

    public static String require(String name) {
        if (!isValid(name)) {
            throw EnrollmentErrors.invalid("the node name", name, ACCEPTED);
        }
        return name;
    }
}
