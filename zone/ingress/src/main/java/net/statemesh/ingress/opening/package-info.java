// SPDX-License-Identifier: Apache-2.0
/** What a connection begins with, read before anybody answers: a PROXY header, PostgreSQL's request for TLS, a ClientHello. */
@NullMarked
package net.statemesh.ingress.opening;

import org.jspecify.annotations.NullMarked;
