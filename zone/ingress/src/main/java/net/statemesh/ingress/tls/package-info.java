// SPDX-License-Identifier: Apache-2.0
/**
 * TLS certificates and contexts, issued on demand and selected by server name indication (RFC 6066, 3).
 *
 * <p>Every name directly below the zone's domain uses one wildcard certificate. Hosts that require client certificates
 * use the JDK's TLS, which is slower than BoringSSL but accepts Ed25519 and P-521 keys.
 */
@NullMarked
package net.statemesh.ingress.tls;

import org.jspecify.annotations.NullMarked;
