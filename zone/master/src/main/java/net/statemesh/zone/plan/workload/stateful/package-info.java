// SPDX-License-Identifier: Apache-2.0
/** Pure planning of StatefulSets. */
@NullMarked
package net.statemesh.zone.plan.workload.stateful;

import org.jspecify.annotations.NullMarked;
