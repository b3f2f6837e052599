// SPDX-License-Identifier: Apache-2.0
/** A node's side of the health protocol. It is pure: callers supply time and messages. */
@NullMarked
package net.statemesh.health.member;

import org.jspecify.annotations.NullMarked;
