// SPDX-License-Identifier: Apache-2.0
/** What the planners of Kubernetes' workload kinds share: they look at a {@link net.statemesh.zone.plan.workload.Scene} and say what to write. Pure. */
@NullMarked
package net.statemesh.zone.plan.workload;

import org.jspecify.annotations.NullMarked;
