// SPDX-License-Identifier: Apache-2.0
/** Pure planning of runs and their retention. */
@NullMarked
package net.statemesh.zone.plan.run;

import org.jspecify.annotations.NullMarked;
