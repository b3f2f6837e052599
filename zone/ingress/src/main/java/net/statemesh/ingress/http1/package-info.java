// SPDX-License-Identifier: Apache-2.0
/**
 * A byte-level HTTP/1 parser (RFC 9112) without I/O. A message's <em>head</em> is its start line and headers. Heads are
 * parsed in place and strictly, because disagreement between parsers enables request smuggling.
 */
@NullMarked
package net.statemesh.ingress.http1;

import org.jspecify.annotations.NullMarked;
