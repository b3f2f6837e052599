// SPDX-License-Identifier: Apache-2.0
/** The run controller, which applies the run planner's decisions. */
@NullMarked
package net.statemesh.zone.run;

import org.jspecify.annotations.NullMarked;
