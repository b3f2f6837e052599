// SPDX-License-Identifier: Apache-2.0
/**
 * The server of the web console: it serves the front end, signs users in, and forwards their requests with their own
 * credentials.
 *
 * <p>Start with {@link net.statemesh.console.ConsoleServer} and {@code Routes}. The server keeps no durable state of
 * its own, so any number of instances can serve one zone.
 */
@NullMarked
package net.statemesh.console;

import org.jspecify.annotations.NullMarked;
