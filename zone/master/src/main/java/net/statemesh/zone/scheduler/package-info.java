// SPDX-License-Identifier: Apache-2.0
/** The pure scheduler, which chooses nodes and explains its choices. Start with {@code SchedulingCore}. */
@NullMarked
package net.statemesh.zone.scheduler;

import org.jspecify.annotations.NullMarked;
