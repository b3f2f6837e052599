// SPDX-License-Identifier: Apache-2.0
/** Pure planning of DaemonSets. */
@NullMarked
package net.statemesh.zone.plan.workload.daemon;

import org.jspecify.annotations.NullMarked;
