// SPDX-License-Identifier: Apache-2.0
/**
 * Rate limits, and counters of usage and rejections.
 *
 * <p>Each router keeps the whole token bucket and decides locally, because a central counter would add a round trip and
 * a point of failure to each request. Peers subtract the tokens that it reports, and may go into debt. The sustained
 * rate therefore holds for the zone, but a burst can be granted once per router.
 */
@NullMarked
package net.statemesh.ingress.limit;

import org.jspecify.annotations.NullMarked;
