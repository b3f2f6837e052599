// SPDX-License-Identifier: Apache-2.0
/** Pure planning of Jobs and CronJobs. */
@NullMarked
package net.statemesh.zone.plan.workload.job;

import org.jspecify.annotations.NullMarked;
