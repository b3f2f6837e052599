// SPDX-License-Identifier: Apache-2.0
/** What the zone makes of the Gateway API's objects: an Ingress for each route, and the status of all. */
@NullMarked
package net.statemesh.zone.plan.gateway;

import org.jspecify.annotations.NullMarked;
