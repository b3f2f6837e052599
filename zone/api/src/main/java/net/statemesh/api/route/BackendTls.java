// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.route;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * How a router verifies a backend that speaks HTTPS, as in a BackendTLSPolicy.
 *
 * @param hostname sent as SNI and required in the backend's certificate
 * @param authorities CA certificates in PEM form; null for the system's trust store
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BackendTls(String hostname, @Nullable String authorities) {}
