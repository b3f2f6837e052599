// SPDX-License-Identifier: Apache-2.0
/** Joins a machine to a zone, and removes it. Start with {@link net.statemesh.launcher.join.EnrolledJoin}. */
@NullMarked
package net.statemesh.launcher.join;

import org.jspecify.annotations.NullMarked;
