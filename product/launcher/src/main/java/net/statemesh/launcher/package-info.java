// SPDX-License-Identifier: Apache-2.0
/**
 * Assembles all modules into the {@code statemesh} executable. The other modules in {@code product} have packages below this one.
 *
 * <p>Start with {@link net.statemesh.launcher.Main}, which lists the commands. {@link net.statemesh.launcher.up.Up} starts a zone, and
 * {@link net.statemesh.launcher.program.Programs} lists the components that a zone runs.
 */
@NullMarked
package net.statemesh.launcher;

import org.jspecify.annotations.NullMarked;
