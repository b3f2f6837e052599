// SPDX-License-Identifier: Apache-2.0
/** The health checks of one machine, and the loop that repeats them. {@code MachineObserver} says which run where. */
@NullMarked
package net.statemesh.launcher.health;

import org.jspecify.annotations.NullMarked;
