// SPDX-License-Identifier: Apache-2.0
/**
 * Turns the evidence of a billing period into charge lines. Pure.
 *
 * <p>Sizes and prices come only from observations, so a false claim cannot raise a charge. A node claims the bytes
 * around the edge of a period on both sides, so the routers' count decides their period. {@code Rounding} makes short
 * periods add up to exactly the cost of an hour. {@code Audit} computes the same lines with different code, for
 * checking a bill.
 */
@NullMarked
package net.statemesh.metering.rating;

import org.jspecify.annotations.NullMarked;
