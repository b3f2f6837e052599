// SPDX-License-Identifier: Apache-2.0
/** The {@code statemesh vdf} commands, which compute, verify and benchmark Time Tower proofs. Start with {@code VdfCommands}. */
@NullMarked
package net.statemesh.cli.vdf;

import org.jspecify.annotations.NullMarked;
