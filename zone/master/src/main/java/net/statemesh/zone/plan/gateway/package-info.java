// SPDX-License-Identifier: Apache-2.0
/**
 * Translates each Gateway API route into an Ingress, and computes the status of routes, Gateways and policies. Start
 * with {@code RoutePlan}.
 *
 * <p>With this translation, routers need no watches on CRDs that only some clusters have, and hosts have only two kinds
 * of claimant. The Ingress has hosts but no paths, so a router that does not know its annotation serves none of it.
 */
@NullMarked
package net.statemesh.zone.plan.gateway;

import org.jspecify.annotations.NullMarked;
