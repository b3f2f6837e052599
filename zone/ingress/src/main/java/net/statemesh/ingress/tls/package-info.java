// SPDX-License-Identifier: Apache-2.0
/** TLS certificates and contexts, issued on demand and selected by server name indication (RFC 6066, 3). */
@NullMarked
package net.statemesh.ingress.tls;

import org.jspecify.annotations.NullMarked;
