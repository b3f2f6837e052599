// SPDX-License-Identifier: Apache-2.0
/**
 * The {@code statemesh} command line: commands for applications, volumes, projects, nodes and the chain.
 *
 * <p>Start with {@code catalog.StandardCommands}, which lists the commands, and {@code Commands}, which parses and runs
 * them. Each command is a picocli class in the package of its group, such as {@code apps} or {@code volumes}. It gets
 * its API client and console from {@code Session}. The API client and the compose and source translators are in the
 * module {@code deploy}. Commands that set up a machine are in the module {@code launcher}.
 */
@NullMarked
package net.statemesh.cli;

import org.jspecify.annotations.NullMarked;
