// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.store;

import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.api.Quantities;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.cli.CliErrors;

/** Parses the sizes that users type. */
public final class TypedSize {
    private static final Pattern FORM =
            Pattern.compile("(\\d{1,9}(?:\\.\\d{1,3})?) ?([MGTPE])(i?)B?", Pattern.CASE_INSENSITIVE);

    private TypedSize() {}

    /** Parses a volume size. It rejects a number without a unit, which is unlikely to mean bytes. */
    public static Quantity of(String what, String text) {
        Quantity size = parse(text);
        if (Quantities.bytes(size) == 0 || Quantities.bytes(size) > VolumeNames.MAX_BYTES) {
            throw invalid(what, text, "up to 4Ti");
        }
        return size;
    }

    /** Parses a size between two quantities, such as {@code 64Mi}. */
    public static Quantity between(String min, String max, String what, String text) {
        Quantity size = parse(text);
        long bytes = Quantities.bytes(size);
        if (bytes < Quantities.bytes(new Quantity(min)) || bytes > Quantities.bytes(new Quantity(max))) {
            throw invalid(what, text, "from " + min + " to " + max);
        }
        return size;
    }

    public static Quantity cores(String what, String text) {
        if (!text.matches("\\d{1,6}(m|\\.\\d{1,3})?")) {
            throw new StateMeshException(
                    CliErrors.USAGE, what + " is '" + text + "', but must be a number of cores, such as 500m or 2.");
        }
        return new Quantity(text);
    }

    private static Quantity parse(String text) {
        Matcher parts = FORM.matcher(text);
        return new Quantity(
                parts.matches()
                        ? parts.group(1)
                                + parts.group(2).toUpperCase(Locale.ROOT)
                                + parts.group(3).toLowerCase(Locale.ROOT)
                        : "0");
    }

    private static StateMeshException invalid(String what, String text, String range) {
        return new StateMeshException(
                CliErrors.USAGE,
                what + " is '" + text + "': the accepted value is a size with its unit, " + range + ": 500Mi, 10Gi.");
    }
}
