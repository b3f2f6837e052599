// SPDX-License-Identifier: Apache-2.0
/** Starts a local zone in steps that can be repeated. Start with {@link net.statemesh.launcher.up.Up}. */
@NullMarked
package net.statemesh.launcher.up;

import org.jspecify.annotations.NullMarked;
