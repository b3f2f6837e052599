// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the durations, sizes and numbers of compose files. A missing or invalid value yields an empty result, and an
 * invalid one also adds a finding.
 */
record Amounts(Findings findings) {
    private static final String NUMBER = "(\\d{1,15}(?:\\.\\d{0,9})?|\\.\\d{1,9})";
    private static final Pattern TIME_PART = Pattern.compile(NUMBER + "(ns|us|µs|ms|s|m|h|d|w)");
    private static final Pattern TIME = Pattern.compile("0|(?:" + TIME_PART + "){1,9}");
    private static final Pattern SIZE = Pattern.compile(NUMBER + " ?(?:([kmgt])i?)?b?");
    private static final Map<String, Double> SECONDS = Map.of(
            "ns", 1e-9, "us", 1e-6, "µs", 1e-6, "ms", 1e-3, "s", 1.0, "m", 60.0, "h", 3600.0, "d", 86_400.0, "w",
            604_800.0);

    /** Parses a duration into seconds, rounded up and capped at {@code most}. */
    Optional<Integer> seconds(Value time, int most) {
        return matching(time, TIME, "a time such as 30s or 1m30s").map(whole -> {
            double seconds = TIME_PART
                    .matcher(whole.group())
                    .results()
                    .mapToDouble(part -> Double.parseDouble(part.group(1)) * SECONDS.getOrDefault(part.group(2), 0.0))
                    .sum();
            return (int) Math.min(most, Math.ceil(seconds));
        });
    }

    /** Parses a size. All units are binary. 0 means no limit and yields an empty result. */
    Optional<Long> bytes(Value size) {
        return matching(size, SIZE, "a size such as 512m or 2g")
                .map(parts -> (long) Math.scalb(
                        Double.parseDouble(parts.group(1)),
                        parts.group(2) == null ? 0 : 10 * (1 + "kmgt".indexOf(parts.group(2)))))
                .filter(bytes -> bytes > 0);
    }

    Optional<Long> cpuMillis(Value cores) {
        return matching(cores, Pattern.compile(NUMBER), "cores, such as 0.5 or 2")
                .map(parts -> new BigDecimal(parts.group(1))
                        .movePointRight(3)
                        .setScale(0, RoundingMode.UP)
                        .longValue())
                .filter(millis -> millis > 0);
    }

    Optional<Integer> count(Value number) {
        return matching(number, Pattern.compile("\\d{1,9}"), "a whole number")
                .map(parts -> Integer.valueOf(parts.group()));
    }

    /** Parses a file mode. A YAML number gives the bits, and a string gives octal digits. */
    Optional<String> mode(Value mode) {
        boolean bits = mode.kind() == Value.Kind.NUMBER && mode.text().matches("\\d{1,9}");
        Value octal = bits ? mode.part(String.format(Locale.ROOT, "%03o", Integer.parseInt(mode.text()))) : mode;
        return matching(octal, Pattern.compile("0?([0-7]{3})"), "a mode such as 0440")
                .map(parts -> "0" + parts.group(1));
    }

    private Optional<Matcher> matching(Value value, Pattern shape, String accepted) {
        Matcher parts = shape.matcher(value.text().toLowerCase(Locale.ROOT));
        if (parts.matches()) {
            return Optional.of(parts);
        }
        if (value.isGiven()) {
            findings.refuse(value, accepted);
        }
        return Optional.empty();
    }
}
