// SPDX-License-Identifier: Apache-2.0
/**
 * Translates compose files (compose-spec.io) into Applications. It reads only through a {@code FileTree}.
 * {@link net.statemesh.cli.compose.ComposeProject} reads files and variables as Compose does, and
 * {@link net.statemesh.cli.compose.Translation} produces the workloads and reports what is unsupported.
 */
@NullMarked
package net.statemesh.cli.compose;

import org.jspecify.annotations.NullMarked;
