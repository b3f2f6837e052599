// SPDX-License-Identifier: Apache-2.0
package net.statemesh.client;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.api.error.StateMeshException;

/** Parses and formats amounts such as {@code 1.5}, {@code 20gwei} and {@code 7wei}. */
public final class Amounts {
    private static final int COIN_DIGITS = 18;
    private static final int GWEI_DIGITS = 9;
    private static final Pattern FORM =
            Pattern.compile("(\\d+(?:\\.\\d+)?|\\.\\d+)\\s*(mesh|gwei|wei)?", Pattern.CASE_INSENSITIVE);

    private Amounts() {}

    /** Returns wei. The default unit is MESH. */
    public static BigInteger parse(String text) {
        Matcher parts = FORM.matcher(text.strip());
        if (parts.matches()) {
            String unit = parts.group(2) == null ? "mesh" : parts.group(2).toLowerCase(java.util.Locale.ROOT);
            int digits = unit.equals("wei") ? 0 : unit.equals("gwei") ? GWEI_DIGITS : COIN_DIGITS;
            try {
                return new BigDecimal(parts.group(1)).movePointRight(digits).toBigIntegerExact();
            } catch (ArithmeticException e) {
                // Fractions of a wei are rejected below.
            }
        }
        throw new StateMeshException(
                ChainClientErrors.BAD_VALUE,
                "'" + text + "' is not an amount.",
                List.of(
                        "accepted: a decimal number of MESH, such as 1.5, or a number with the unit gwei or wei, such as 20gwei"),
                List.of());
    }

    /** Formats in MESH, without trailing zeros. */
    public static String text(BigInteger wei) {
        String text = new BigDecimal(wei, COIN_DIGITS).stripTrailingZeros().toPlainString();
        return text + " MESH";
    }
}
