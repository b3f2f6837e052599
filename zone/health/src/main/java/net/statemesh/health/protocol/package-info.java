// SPDX-License-Identifier: Apache-2.0
/** The health protocol's messages, timing and wire format. */
@NullMarked
package net.statemesh.health.protocol;

import org.jspecify.annotations.NullMarked;
