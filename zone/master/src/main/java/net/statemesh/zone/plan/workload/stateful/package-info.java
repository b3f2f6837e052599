// SPDX-License-Identifier: Apache-2.0
/** StatefulSets: pods with names, an order and disks of their own. Pure. */
@NullMarked
package net.statemesh.zone.plan.workload.stateful;

import org.jspecify.annotations.NullMarked;
