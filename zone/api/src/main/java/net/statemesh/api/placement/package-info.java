// SPDX-License-Identifier: Apache-2.0
/** The scheduler's explanation of where a replica runs, and why other nodes were rejected. */
@NullMarked
package net.statemesh.api.placement;

import org.jspecify.annotations.NullMarked;
