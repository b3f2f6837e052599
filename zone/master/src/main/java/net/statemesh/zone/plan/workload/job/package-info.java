// SPDX-License-Identifier: Apache-2.0
/** Jobs: pods that run to their end, and are counted once each. Pure. */
@NullMarked
package net.statemesh.zone.plan.workload.job;

import org.jspecify.annotations.NullMarked;
