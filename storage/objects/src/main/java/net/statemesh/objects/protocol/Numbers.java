// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.protocol;

/** Numbers in requests. */
public final class Numbers {
    private Numbers() {}

    /** Parses a whole number between the inclusive bounds, or refuses it with {@code InvalidArgument}. */
    public static long parse(String field, String text, long min, long max) {
        try {
            long value = Long.parseLong(text.strip());
            if (value >= min && value <= max) {
                return value;
            }
        } catch (NumberFormatException e) {
            // The message below covers this case.
        }
        throw S3Error.INVALID_ARGUMENT.with(
                field + " is '" + text + "', but must be a whole number from " + min + " to " + max + ".");
    }
}
