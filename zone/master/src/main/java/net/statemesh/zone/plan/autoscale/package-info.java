// SPDX-License-Identifier: Apache-2.0
/** How many replicas an application needs for its load. Times are milliseconds of a clock that never jumps. */
@NullMarked
package net.statemesh.zone.plan.autoscale;

import org.jspecify.annotations.NullMarked;
