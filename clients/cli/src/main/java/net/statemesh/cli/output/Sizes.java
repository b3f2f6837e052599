// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.output;

import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Locale;
import net.statemesh.api.Quantities;

/** Formats byte counts in binary units. */
public final class Sizes {
    private static final String[] UNITS = {"B", "KiB", "MiB", "GiB", "TiB", "PiB"};

    private Sizes() {}

    /** Formats a Kubernetes quantity. Other text is returned unchanged. */
    public static String binary(String quantity) {
        try {
            return binary(Quantities.bytes(new Quantity(quantity)));
        } catch (IllegalArgumentException e) {
            return quantity;
        }
    }

    /** Formats {@code 25179487744} as {@code 23 GiB}. */
    public static String binary(long bytes) {
        double value = bytes;
        int unit = 0;
        while (value >= 1024 && unit < UNITS.length - 1) {
            value /= 1024;
            unit++;
        }
        return String.format(Locale.ROOT, value < 10 && unit > 0 ? "%.1f %s" : "%.0f %s", value, UNITS[unit]);
    }
}
