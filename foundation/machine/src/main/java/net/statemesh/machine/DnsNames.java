// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import java.util.regex.Pattern;

/** Validates lower-case host names (RFC 1123, 2.1). */
public final class DnsNames {
    /** The limit without the length bytes (RFC 1035, 2.3.4). */
    public static final int MAX_NAME_LENGTH = 253;

    private static final Pattern LABEL = Pattern.compile("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");

    private DnsNames() {}

    public static boolean isLabel(String label) {
        return LABEL.matcher(label).matches();
    }

    public static boolean isName(String name) {
        if (name.isEmpty() || name.length() > MAX_NAME_LENGTH) {
            return false;
        }
        for (String label : name.split("\\.", -1)) {
            if (!isLabel(label)) {
                return false;
            }
        }
        return true;
    }
}
