// SPDX-License-Identifier: Apache-2.0
/** DaemonSets: one pod on every node that suits it. Pure. */
@NullMarked
package net.statemesh.zone.plan.workload.daemon;

import org.jspecify.annotations.NullMarked;
