// SPDX-License-Identifier: Apache-2.0
/** Decides what may cross between zones. Pure. */
@NullMarked
package net.statemesh.gateway.plan;

import org.jspecify.annotations.NullMarked;
