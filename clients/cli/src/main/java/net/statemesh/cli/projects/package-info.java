// SPDX-License-Identifier: Apache-2.0
/** The {@code statemesh projects} commands. */
@NullMarked
package net.statemesh.cli.projects;

import org.jspecify.annotations.NullMarked;
