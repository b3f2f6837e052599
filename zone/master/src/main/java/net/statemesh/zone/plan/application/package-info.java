// SPDX-License-Identifier: Apache-2.0
/** Pure planning of an application's releases, pods and status. Start with {@code ApplicationPlanner}. */
@NullMarked
package net.statemesh.zone.plan.application;

import org.jspecify.annotations.NullMarked;
