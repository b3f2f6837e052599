// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import com.fasterxml.jackson.annotation.JsonInclude;
import net.statemesh.api.route.BackendTls;
import org.jspecify.annotations.Nullable;

/**
 * The address and port of one replica.
 *
 * @param address an IP literal, normally a pod's; not validated here
 * @param replica the pod's name, so that a new pod with a reused address is a different endpoint
 * @param transport null for HTTP/1.1 without TLS
 */
public record Endpoint(
        String address,
        int port,
        String replica,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Transport transport) {
    private static final int MAX_PORT = 65_535;

    /**
     * How the router connects to the replica.
     *
     * @param http2 whether all requests use HTTP/2; gRPC calls always do
     * @param verified with {@code tls}, how to verify the certificate; null accepts any, as other ingress
     *     controllers do by default
     */
    public record Transport(
            boolean http2, boolean tls, @Nullable BackendTls verified) {}

    public Endpoint(String address, int port, String replica) {
        this(address, port, replica, null);
    }

    Endpoint over(@Nullable Transport other) {
        return new Endpoint(address, port, replica, other);
    }

    public Endpoint {
        if (port < 1 || port > MAX_PORT) {
            throw new IllegalArgumentException("port must be from 1 to 65535: " + port);
        }
    }

    @Override
    public String toString() {
        return (address.indexOf(':') < 0 ? address : "[" + address + "]") + ":" + port;
    }
}
