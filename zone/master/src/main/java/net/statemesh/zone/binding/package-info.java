// SPDX-License-Identifier: Apache-2.0
/** Feeds watch events to the scheduler core and writes its decisions. */
@NullMarked
package net.statemesh.zone.binding;

import org.jspecify.annotations.NullMarked;
