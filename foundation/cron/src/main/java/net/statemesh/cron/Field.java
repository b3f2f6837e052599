// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cron;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A cron field: a list of values and ranges with optional steps. */
enum Field {
    MINUTE("minute", 0, 59, ""),
    HOUR("hour", 0, 23, ""),
    DAY("day of the month", 1, 31, ""),
    MONTH("month", 1, 12, "jan feb mar apr may jun jul aug sep oct nov dec"),
    /** Both 0 and 7 mean Sunday. */
    WEEKDAY("day of the week", 0, 7, "sun mon tue wed thu fri sat");

    private static final Pattern PART = Pattern.compile("(?:[*?]|(\\w{1,3})(?:-(\\w{1,3}))?)(?:/(\\d{1,4}))?");

    private final String noun;
    private final int least;
    private final int most;
    private final String names;

    Field(String noun, int least, int most, String names) {
        this.noun = noun;
        this.least = least;
        this.most = most;
        this.names = names;
    }

    /** Returns the matching values as a bit set. */
    long values(String text) {
        long values = 0;
        for (String part : text.split(",", -1)) {
            Matcher range = PART.matcher(part);
            if (!range.matches()) {
                throw refusal(text);
            }
            int step = range.group(3) == null ? 1 : Integer.parseInt(range.group(3));
            int first = range.group(1) == null ? least : value(range.group(1));
            boolean isOpen = range.group(1) == null || range.group(3) != null;
            int last = range.group(2) != null ? value(range.group(2)) : isOpen ? Math.max(first, end()) : first;
            if (step == 0 || first < least || last > most || first > last) {
                throw refusal(text);
            }
            for (int value = first; value <= last; value += step) {
                values |= 1L << value;
            }
        }
        return values;
    }

    /** Returns the end of an open range, which excludes the second Sunday. */
    private int end() {
        return this == WEEKDAY ? most - 1 : most;
    }

    /** Returns -1 for an unknown name. */
    private int value(String word) {
        if (word.chars().allMatch(Character::isDigit)) {
            return Integer.parseInt(word);
        }
        int index = List.of(names.split(" ", -1)).indexOf(word.toLowerCase(Locale.ROOT));
        return index < 0 ? -1 : least + index;
    }

    private IllegalArgumentException refusal(String text) {
        return new IllegalArgumentException("its " + noun + " is '" + text + "', not *, a number from " + least + " to "
                + most + (names.isEmpty() ? "" : ", a name like " + names.substring(0, 3))
                + ", a range like 1-5, a step like */2, or a list of these");
    }
}
