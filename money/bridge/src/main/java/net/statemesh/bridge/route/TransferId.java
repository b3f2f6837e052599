// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.route;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The name of a transfer, such as {@code deposit-7}. */
public record TransferId(Direction direction, long number) {
    private static final Pattern FORM = Pattern.compile("(deposit|withdrawal)-(\\d{1,18})");

    public static Optional<TransferId> parse(String text) {
        Matcher parts = FORM.matcher(text);
        return parts.matches()
                ? Optional.of(new TransferId(
                        Direction.valueOf(parts.group(1).toUpperCase(Locale.ROOT)), Long.parseLong(parts.group(2))))
                : Optional.empty();
    }

    @Override
    public String toString() {
        return direction.word() + "-" + number;
    }
}
