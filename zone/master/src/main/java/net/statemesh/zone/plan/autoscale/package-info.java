// SPDX-License-Identifier: Apache-2.0
/** Autoscaling decisions, without I/O. Times in milliseconds come from a monotonic clock. */
@NullMarked
package net.statemesh.zone.plan.autoscale;

import org.jspecify.annotations.NullMarked;
