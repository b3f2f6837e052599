// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import net.statemesh.ingress.http1.Ascii;
import net.statemesh.ingress.rules.CanonicalPath;
import net.statemesh.ingress.rules.PlainPath;
import org.jspecify.annotations.Nullable;

/**
 * The guards that the routes of one host inherit from other routes to their backends. For each guarded path, a route
 * has a variant that differs only in its guards. A request gets the variant if the backend could read its path as that
 * one. Not changed once it is in a table.
 */
final class InheritedGuards {
    private final IdentityHashMap<PathRoute, List<Variant>> ofOpenRoute = new IdentityHashMap<>();
    private final IdentityHashMap<PathRoute, Variant> ofVariant = new IdentityHashMap<>();

    private static final class Variant {
        final PathRoute open;
        final BackendGuard guard;
        final PathRoute route;
        /** Every plain backend path that can reach the guard begins with these bytes, ignoring case. */
        final byte[] start;

        Variant(PathRoute open, BackendGuard guard, PathRoute route) {
            this.open = open;
            this.guard = guard;
            this.route = route;
            start = ("/" + String.join("/", guard.path().page())).getBytes(StandardCharsets.UTF_8);
        }

        boolean mayMatchPlain(byte[] bytes, int from, int to) {
            return to - from >= start.length && Ascii.equalsIgnoreCase(bytes, from, from + start.length, start);
        }
    }

    /** @param previous its variants pass on what their rules remember, such as verified passwords */
    void add(
            PathRoute open,
            HostPaths.Claimed claimed,
            List<BackendGuard> guards,
            boolean hasCertificates,
            @Nullable InheritedGuards previous) {
        List<Variant> variants = new ArrayList<>();
        for (BackendGuard guard : guards) {
            PathRoute before = previous == null ? null : previous.variantOf(open, guard);
            Variant variant = new Variant(
                    open,
                    guard,
                    new PathRoute(claimed.by(), guard.appliedTo(claimed, hasCertificates), open.demand(), before));
            variants.add(variant);
            ofVariant.put(variant.route, variant);
        }
        ofOpenRoute.put(open, variants);
    }

    private @Nullable PathRoute variantOf(PathRoute open, BackendGuard guard) {
        return ofVariant.values().stream()
                .filter(each -> each.open.isPlaceOf(open) && each.guard.equals(guard))
                .map(each -> each.route)
                .findFirst()
                .orElse(null);
    }

    /** The route for a request whose path {@code bytes[from, to)} matched {@code found}. */
    PathRoute select(PathRoute found, byte[] bytes, int from, int to) {
        List<Variant> variants = ofOpenRoute.get(found);
        if (variants == null) {
            return found;
        }
        boolean isPlain = !found.rewrites() && PlainPath.isPlain(bytes, from, to);
        CanonicalPath path = null;
        for (int i = 0; i < variants.size(); i++) {
            Variant variant = variants.get(i);
            if (!variant.guard.exact() && variant.guard.path().segments().isEmpty()) {
                return variant.route;
            }
            if (!isPlain || variant.mayMatchPlain(bytes, from, to)) {
                path = path == null ? atBackend(found, bytes, from, to) : path;
                if (path.mayReach(variant.guard.path(), variant.guard.exact())) {
                    return variant.route;
                }
            }
        }
        return found;
    }

    /**
     * Whether servers disagree on what the path means, so that passing the selected guard could lead past another one.
     */
    boolean isAmbiguous(PathRoute selected, byte[] bytes, int from, int to) {
        Variant variant = ofVariant.get(selected);
        if (variant == null || PlainPath.isPlain(bytes, from, to)) {
            return false;
        }
        CanonicalPath path = atBackend(variant.open, bytes, from, to);
        return (path.unordered() || path.truncated())
                && ofOpenRoute.getOrDefault(variant.open, List.of()).stream()
                        .map(each -> each.guard)
                        .anyMatch(other -> !other.rules().equals(variant.guard.rules())
                                && path.mayReach(other.path(), other.exact()));
    }

    /** The configured route that {@link #select} was given. */
    PathRoute configured(PathRoute selected) {
        Variant variant = ofVariant.get(selected);
        return variant == null ? selected : variant.open;
    }

    boolean isClosedByCertificate(PathRoute selected) {
        Variant variant = ofVariant.get(selected);
        return variant != null && variant.guard.rules().clientAuthority() != null;
    }

    private static CanonicalPath atBackend(PathRoute route, byte[] bytes, int from, int to) {
        if (route.rewrites() && route.replacesWholePath()) {
            return CanonicalPath.of(route.backendPrefix());
        }
        int rest = from + route.pathLength();
        return CanonicalPath.of(
                route.backendPrefix() + "/" + new String(bytes, rest, to - rest, StandardCharsets.ISO_8859_1));
    }
}
