// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract.roles;

import static net.statemesh.zone.TestZone.await;

import java.net.HttpURLConnection;
import java.net.URI;
import java.util.List;
import net.statemesh.zone.GatewayFixture;
import net.statemesh.zone.plan.gateway.GatewayApi;

/** A route of the Gateway API is made, changed and deleted, and the router follows. */
record PlayedGateways(PlayedCloud zone, String project) {
    private static final String NAME = "played-route";

    void run() {
        GatewayFixture api = new GatewayFixture(zone.admin(), project);
        api.install();
        api.apply(GatewayApi.CLASS, NAME, "controllerName: " + GatewayApi.CONTROLLER);
        api.apply(
                GatewayApi.GATEWAY,
                NAME,
                "gatewayClassName: played-route, listeners: [{name: web, port: 443, protocol: HTTPS}]");
        api.apply(
                GatewayApi.GRPC_ROUTE,
                NAME,
                "parentRefs: [{name: played-route}], rules: [{backendRefs: [{name: played-route, port: 443}]}]");
        api.requireTls(NAME);
        api.awaitVerdict(GatewayApi.GRPC_ROUTE, NAME, "served at");
        for (int status : List.of(HttpURLConnection.HTTP_MOVED_PERM, HttpURLConnection.HTTP_MOVED_TEMP)) {
            api.apply(
                    GatewayApi.HTTP_ROUTE,
                    NAME,
                    "parentRefs: [{name: played-route}], rules: [{filters: [{type: RequestRedirect, requestRedirect: {hostname: a.test, statusCode: "
                            + status + "}}]}]");
            await().until(() -> zone.askRouter(host(api)) == status);
        }
        String host = host(api);
        // Kubernetes would take the Ingress away with its route
        api.apply(GatewayApi.HTTP_ROUTE, NAME, "parentRefs: [{name: played-route, sectionName: none}]");
        await().until(() -> zone.askRouter(host) == HttpURLConnection.HTTP_NOT_FOUND);
    }

    private static String host(GatewayFixture api) {
        return URI.create(api.awaitVerdict(GatewayApi.HTTP_ROUTE, NAME, "served at")
                        .replace("served at ", ""))
                .getHost();
    }
}
