// SPDX-License-Identifier: Apache-2.0
/**
 * Measures what projects use. Nodes, the master and the routers each produce
 * {@link net.statemesh.metering.evidence.Evidence}, and {@link net.statemesh.metering.rating.Rating} charges for what
 * they agree on.
 */
@NullMarked
package net.statemesh.metering;

import org.jspecify.annotations.NullMarked;
