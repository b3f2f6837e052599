// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import java.util.List;
import net.statemesh.api.route.Cors;
import net.statemesh.ingress.http1.RequestHead;
import net.statemesh.ingress.route.Endpoint;
import net.statemesh.ingress.route.PathRoute;
import net.statemesh.ingress.rules.Rules;
import org.jspecify.annotations.Nullable;

/** The session affinity cookie. Its value is a hash of the replica's name, so all routers agree on it. */
final class Stickiness {
    private final String name;
    private final String sent;
    private final String sameSite;

    Stickiness(PathRoute route, RequestHead request) {
        // routes to different backends must not overwrite each other's cookie
        name = "statemesh-" + Integer.toHexString(route.backendName().hashCode()) + "=";
        Rules rules = route.rules();
        Cors cors = rules == null ? null : rules.written().cors();
        // browsers that block third-party cookies still accept partitioned ones
        sameSite = cors != null && Boolean.TRUE.equals(cors.credentials()) ? "None; Partitioned" : "Lax";
        String cookies = request.value("cookie");
        int at = cookies.indexOf(name);
        int end = at < 0 ? -1 : cookies.indexOf(';', at);
        sent = at < 0 ? "" : cookies.substring(at + name.length(), end < 0 ? cookies.length() : end);
    }

    @Nullable
    Endpoint among(PathRoute route) {
        for (Endpoint each : sent.isEmpty() ? List.<Endpoint>of() : route.endpoints()) {
            if (mark(each).equals(sent)) {
                return each;
            }
        }
        return null;
    }

    /** Returns the {@code Set-Cookie} line, or an empty string if the client already has this value. */
    String lineFor(Endpoint replica) {
        String mark = mark(replica);
        return mark.equals(sent)
                ? ""
                : "Set-Cookie: " + name + mark + "; Path=/; Secure; HttpOnly; SameSite=" + sameSite + "\r\n";
    }

    private static String mark(Endpoint replica) {
        return Integer.toHexString(replica.replica().hashCode() * 0x9E3779B9);
    }
}
