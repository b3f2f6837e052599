// SPDX-License-Identifier: Apache-2.0
/** Pure: what becomes of a run, and which ones are kept. */
@NullMarked
package net.statemesh.zone.plan.run;

import org.jspecify.annotations.NullMarked;
