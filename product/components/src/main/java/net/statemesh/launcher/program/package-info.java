// SPDX-License-Identifier: Apache-2.0
/**
 * Defines each component in one class. Start with {@link net.statemesh.launcher.program.Programs}, which lists them, and with
 * {@link net.statemesh.launcher.program.ProcessDefinition}.
 */
@NullMarked
package net.statemesh.launcher.program;

import org.jspecify.annotations.NullMarked;
