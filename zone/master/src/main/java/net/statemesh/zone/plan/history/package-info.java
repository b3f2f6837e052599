// SPDX-License-Identifier: Apache-2.0
/** Pure merging of Events into bounded histories. */
@NullMarked
package net.statemesh.zone.plan.history;

import org.jspecify.annotations.NullMarked;
