// SPDX-License-Identifier: Apache-2.0
/** The zone's own observations, made by the leading master and the routers and queued in the API server. */
@NullMarked
package net.statemesh.metering.zone;

import org.jspecify.annotations.NullMarked;
