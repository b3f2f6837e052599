// SPDX-License-Identifier: Apache-2.0
/** Compares the router with HAProxy in interleaved rounds, with the same load, backend, certificate and features. */
@NullMarked
package net.statemesh.bench.router;

import org.jspecify.annotations.NullMarked;
