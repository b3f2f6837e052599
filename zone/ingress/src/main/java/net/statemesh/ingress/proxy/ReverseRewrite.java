// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.ingress.http1.Ascii;
import net.statemesh.ingress.route.HostRoutes;
import net.statemesh.ingress.route.PathRoute;
import org.jspecify.annotations.Nullable;

/**
 * Maps the {@code Location} of a response back from the path that the backend sees to the path that the client uses.
 */
final class ReverseRewrite {
    private static final Pattern LOCATION =
            Pattern.compile("(https?://([^/?#]*))?(/(?![/\\\\])[^?#]*)(.*)", Pattern.CASE_INSENSITIVE);

    private ReverseRewrite() {}

    /**
     * Returns the location unchanged if it is relative, names another host, or is evidently a public path already.
     *
     * @param authority host and port of the request
     * @param host the current routes of that host
     */
    static String of(String location, PathRoute route, String authority, @Nullable HostRoutes host) {
        Matcher parts = LOCATION.matcher(location);
        if (!parts.matches() || (parts.group(2) != null && !parts.group(2).equalsIgnoreCase(authority))) {
            return location;
        }
        String path = parts.group(3);
        String inner = route.backendPrefix();
        String outer = route.prefix();
        if (!(path + "/").startsWith(inner + "/")
                || (outer.length() > inner.length() && (path + "/").startsWith(outer + "/"))
                || (inner.isEmpty() && hasOwnRoute(path, host))) {
            return location;
        }
        String mapped = outer + path.substring(inner.length());
        // two slashes at the start would name another host
        return Objects.requireNonNullElse(parts.group(1), "") + "/" + mapped.replaceFirst("^[/\\\\]+", "")
                + parts.group(4);
    }

    /** Such as a login page that another application serves on the same host. */
    private static boolean hasOwnRoute(String path, @Nullable HostRoutes host) {
        PathRoute other = host == null ? null : host.find(Ascii.bytes(path), 0, path.length());
        return other != null && other.pathLength() > 1;
    }
}
