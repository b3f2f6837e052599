// SPDX-License-Identifier: Apache-2.0
/**
 * The ingress router: a reverse proxy for HTTP/1.1, HTTP/2, HTTP/3, TCP and UDP, and the zone's authoritative name
 * server.
 *
 * <p>Start with {@link net.statemesh.ingress.Router}, which opens the listeners. The package {@code route} turns
 * Applications, Ingresses and custom domains into an immutable route table. The package {@code proxy} matches each
 * request against that table and forwards it, and {@code rules} implements passwords, rate limits and the other rules
 * of a route.
 */
@NullMarked
package net.statemesh.ingress;

import org.jspecify.annotations.NullMarked;
