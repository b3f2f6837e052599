// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import java.util.List;
import net.statemesh.ingress.http1.RequestHead;
import net.statemesh.ingress.route.Endpoint;
import net.statemesh.ingress.route.PathRoute;
import org.jspecify.annotations.Nullable;

/** The cookie that keeps a visitor with one replica. It means the same to every router, and tells the visitor nothing. */
final class Stickiness {
    private final String name;
    private final String sent;

    Stickiness(PathRoute route, RequestHead request) {
        // routes of one host do not overwrite each other's
        name = "statemesh-" + Integer.toHexString(route.application().hashCode()) + "=";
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

    /** Empty where the visitor has it already. */
    String lineFor(Endpoint replica) {
        String mark = mark(replica);
        return mark.equals(sent) ? "" : "Set-Cookie: " + name + mark + "; Path=/; Secure; HttpOnly; SameSite=Lax\r\n";
    }

    private static String mark(Endpoint replica) {
        return Integer.toHexString(replica.replica().hashCode() * 0x9E3779B9);
    }
}
