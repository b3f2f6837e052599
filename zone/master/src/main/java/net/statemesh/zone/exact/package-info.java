// SPDX-License-Identifier: Apache-2.0
/** Writes with preconditions, which affect only the intended object. */
@NullMarked
package net.statemesh.zone.exact;

import org.jspecify.annotations.NullMarked;
