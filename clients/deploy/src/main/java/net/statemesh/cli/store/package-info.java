// SPDX-License-Identifier: Apache-2.0
/** Reads and writes the volumes, databases and virtual machines of a project, for commands and for operations. */
@NullMarked
package net.statemesh.cli.store;

import org.jspecify.annotations.NullMarked;
