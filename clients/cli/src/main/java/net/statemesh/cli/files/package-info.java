// SPDX-License-Identifier: Apache-2.0
/** The {@code files} commands. Start with {@link net.statemesh.cli.files.FilesCommands}. */
@NullMarked
package net.statemesh.cli.files;

import org.jspecify.annotations.NullMarked;
