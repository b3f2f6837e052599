// SPDX-License-Identifier: Apache-2.0
/**
 * Checks that an application responds at its public URL, over TLS and through the router. Start with
 * {@code FirstAnswer}.
 */
@NullMarked
package net.statemesh.cli.url;

import org.jspecify.annotations.NullMarked;
