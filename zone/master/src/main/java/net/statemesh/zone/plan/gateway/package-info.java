// SPDX-License-Identifier: Apache-2.0
/**
 * Translates each Gateway API route into an Ingress, and computes the status of routes, Gateways and policies. Start
 * with {@code RoutePlan}.
 */
@NullMarked
package net.statemesh.zone.plan.gateway;

import org.jspecify.annotations.NullMarked;
