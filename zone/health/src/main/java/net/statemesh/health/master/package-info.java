// SPDX-License-Identifier: Apache-2.0
/** The master's side of the health protocol. It is pure: callers supply time and messages. */
@NullMarked
package net.statemesh.health.master;

import org.jspecify.annotations.NullMarked;
