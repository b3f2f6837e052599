// SPDX-License-Identifier: Apache-2.0
/**
 * Runs the Builds of all projects (ADR 112). Start with {@code BuildQueue}, which decides, and {@code BuildRunner}.
 *
 * <p>An attempt reads the Application, renews its Build, and then writes the Application with the version that it read.
 * One that was taken over or cancelled thus cannot overwrite a later one. A push does not cancel the running build,
 * because a busy branch would never be deployed.
 */
@NullMarked
package net.statemesh.console.builds;

import org.jspecify.annotations.NullMarked;
