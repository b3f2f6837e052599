// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.application;

import java.util.Locale;

/** Formats states and counts for display. */
public final class Words {
    private Words() {}

    /** Converts {@code CRASH_LOOPING} to the API's spelling, {@code CrashLooping}. */
    public static String of(Enum<?> state) {
        StringBuilder word = new StringBuilder();
        for (String part : state.name().split("_", -1)) {
            word.append(part.charAt(0)).append(part.substring(1).toLowerCase(Locale.ROOT));
        }
        return word.toString();
    }

    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
