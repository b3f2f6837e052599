// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.protocol;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A range of an object's bytes. The end is exclusive. */
public record ByteRange(long start, long end) {
    private static final Pattern FORM = Pattern.compile("bytes=(\\d{0,19})-(\\d{0,19})");

    public long length() {
        return end - start;
    }

    /**
     * Parses a Range header. As in S3, the result is null for an invalid header or several ranges, and the whole object
     * is sent. A start beyond the object is refused.
     */
    public static @Nullable ByteRange parse(@Nullable String header, long size) {
        if (header == null) {
            return null;
        }
        Matcher form = FORM.matcher(header);
        if (!form.matches() || (form.group(1).isEmpty() && form.group(2).isEmpty())) {
            return null;
        }
        boolean isSuffix = form.group(1).isEmpty();
        long first = isSuffix ? Math.max(0, size - position(form.group(2))) : position(form.group(1));
        long last = isSuffix || form.group(2).isEmpty() ? Long.MAX_VALUE : position(form.group(2));
        if (last < first) {
            return null;
        }
        if (first >= size) {
            throw S3Error.INVALID_RANGE.with(
                    "The range '" + header + "' is outside the object, which has " + size + " bytes.");
        }
        return new ByteRange(first, Math.min(last, size - 1) + 1);
    }

    /** Parses the range of a part copy, which must have both bounds and lie within the source. */
    public static ByteRange parseExact(String header, long size) {
        Matcher form = FORM.matcher(header);
        if (!form.matches()
                || form.group(1).isEmpty()
                || form.group(2).isEmpty()
                || position(form.group(1)) > position(form.group(2))) {
            throw S3Error.INVALID_ARGUMENT.with(
                    "x-amz-copy-source-range is '" + header + "', but must have the form bytes=FIRST-LAST.");
        }
        if (position(form.group(2)) >= size) {
            throw S3Error.INVALID_RANGE.with(
                    "The range '" + header + "' is outside the source, which has " + size + " bytes.");
        }
        return new ByteRange(position(form.group(1)), position(form.group(2)) + 1);
    }

    private static long position(String digits) {
        long value = Long.parseUnsignedLong(digits);
        return value < 0 ? Long.MAX_VALUE : value;
    }
}
