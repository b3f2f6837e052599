// SPDX-License-Identifier: Apache-2.0
/**
 * Creates a Build when a Source's branch changes. {@code PushRoutes} receives webhooks, and {@code Poller} queries
 * repositories.
 *
 * <p>Replays are recognized by the payload's digest, because webhook signatures cover neither a time nor the delivery
 * ID. A poll is one HTTP request to a checked address. Running git instead would expose a large program to customers'
 * servers, and let it resolve names itself.
 */
@NullMarked
package net.statemesh.console.push;

import org.jspecify.annotations.NullMarked;
