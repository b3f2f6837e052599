// SPDX-License-Identifier: Apache-2.0
/**
 * The rules that a router applies to a route, and how configured paths are interpreted. Start with {@code RouteRules}.
 */
@NullMarked
package net.statemesh.api.route;

import org.jspecify.annotations.NullMarked;
