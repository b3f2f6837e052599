// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.route;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A configured path as routers match it.
 *
 * @param refused set if the path was a pattern; {@code path} is then the prefix that contains all of its matches
 */
public record RoutePath(
        String path, boolean exact, @Nullable Refused refused) {
    private static final Pattern GROUP = Pattern.compile("[()$]");
    private static final Pattern ESCAPE = Pattern.compile("%\\p{XDigit}{2}");

    /**
     * Reads a path of the type Exact or Prefix. A prefix may end with a slash and a star, and loses the star. Otherwise
     * the path is taken literally even if it looks like a pattern, unless it is {@code guarded} by a rule that
     * restricts access. Such a pattern is refused, because as a literal path it would protect nothing.
     */
    public static RoutePath ofLiteral(String written, boolean exact, boolean guarded) {
        String path = exact ? written : PathPatterns.withoutFinalStar(written);
        return guarded && PathPatterns.isPattern(path) ? ofPattern(written, true) : new RoutePath(path, exact, null);
    }

    /**
     * Reads an Ingress path that is neither Exact nor Prefix, which another controller might interpret as a regular
     * expression. A pattern is refused, and any other path is a prefix.
     */
    public static RoutePath ofUntyped(String written, boolean guarded) {
        String path = PathPatterns.withoutFinalStar(written);
        return PathPatterns.isPattern(path) || GROUP.matcher(path).find()
                ? ofPattern(written, guarded)
                : new RoutePath(path, false, null);
    }

    private static RoutePath ofPattern(String written, boolean guarded) {
        String reason = "path '" + written + "' is a pattern; use a prefix or an exact path, and no regular expression";
        return new RoutePath(
                PathPatterns.enclosingPrefix(written),
                false,
                new Refused(reason, guarded ? Refused.Extent.SUBTREE : Refused.Extent.FALLBACK));
    }

    /**
     * The path as clients send it: percent-encoded UTF-8 with upper-case hexadecimal digits. A prefix loses its final
     * slash. Two routes compete for the same requests if their type and this form are equal.
     */
    public static String onTheWire(String path, boolean exact) {
        String whole = !exact && path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
        StringBuilder encoded = new StringBuilder(whole.length());
        for (byte each : whole.getBytes(StandardCharsets.UTF_8)) {
            if (each > ' ' && each < Byte.MAX_VALUE) {
                encoded.append((char) each);
            } else {
                encoded.append('%').append(HexFormat.of().toHexDigits(each));
            }
        }
        return ESCAPE.matcher(encoded).replaceAll(escape -> escape.group().toUpperCase(Locale.ROOT));
    }

    /** Whether {@code path} is {@code prefix} or lies below it, by whole segments. */
    public static boolean isWithin(String path, String prefix) {
        return (onTheWire(path, true) + "/").startsWith(onTheWire(prefix, false) + "/");
    }
}
