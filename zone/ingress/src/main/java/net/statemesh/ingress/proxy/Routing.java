// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import net.statemesh.ingress.http1.RequestHead;
import net.statemesh.ingress.route.HostRoutes;
import net.statemesh.ingress.route.PathRoute;
import org.jspecify.annotations.Nullable;

/**
 * Finds the route of a request, for all HTTP versions. It rejects misdirected requests, refused routes and ambiguous
 * paths, and leaves the route's rules to the caller.
 */
final class Routing {
    private Routing() {}

    /** Returns the route, or null after sending an error response. */
    static @Nullable PathRoute routeOrRefuse(
            RouterLoop loop, Front front, RequestHead head, ClientConnection client, RequestRecord record) {
        HostRoutes host = loop.routes().table().find(head.bytes(), head.hostStart(), head.hostEnd());
        PathRoute path = host == null ? null : host.find(head);
        Failure failure = host == null ? Failure.NO_SUCH_HOST : failure(loop, host, path, head, client);
        if (failure == null) {
            return path;
        }
        int accept = head.acceptField();
        boolean json = accept >= 0 && ErrorPage.wantsJson(head.valueText(accept));
        int id = head.requestIdField();
        String requestId = id >= 0 && RequestIds.isSane(head.bytes(), head.valueStart(id), head.valueEnd(id))
                ? head.valueText(id)
                : loop.requestIds().next();
        record.refusedAtOnce(head, requestId, failure, loop);
        LocalResponse.of(failure).send(front, loop, requestId, json);
        return null;
    }

    private static @Nullable Failure failure(
            RouterLoop loop, HostRoutes host, @Nullable PathRoute path, RequestHead head, ClientConnection client) {
        // Browsers reuse a connection for any host that its certificate covers.
        if (host.ofConnections() != null || (host.asksForCertificates() && client.wasNotAskedForACertificate(host))) {
            return Failure.MISDIRECTED;
        }
        if (path == null) {
            return Failure.NO_SUCH_PATH;
        }
        if (path.isRefused()) {
            return host.isClosedByCertificate(path) ? Failure.CERTIFICATE_ELSEWHERE : Failure.ROUTE_REFUSED;
        }
        if (host.isAmbiguous(path, head)) {
            return Failure.AMBIGUOUS_PATH;
        }
        // A route with rules checks this later, so that the error gets its headers and custom pages.
        return path.rules() == null && head.contentLength() > loop.limits().maxRequestBodyBytes()
                ? Failure.BODY_TOO_LARGE.with(loop.limits().maxRequestBodyBytes())
                : null;
    }
}
