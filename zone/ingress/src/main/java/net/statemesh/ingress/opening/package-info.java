// SPDX-License-Identifier: Apache-2.0
/** Parsers for the first bytes of a connection: a PROXY header, PostgreSQL's TLS request, or a ClientHello. */
@NullMarked
package net.statemesh.ingress.opening;

import org.jspecify.annotations.NullMarked;
