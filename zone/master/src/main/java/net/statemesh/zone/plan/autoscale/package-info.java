// SPDX-License-Identifier: Apache-2.0
/** Pure autoscaling decisions. Times are milliseconds of a monotonic clock. */
@NullMarked
package net.statemesh.zone.plan.autoscale;

import org.jspecify.annotations.NullMarked;
