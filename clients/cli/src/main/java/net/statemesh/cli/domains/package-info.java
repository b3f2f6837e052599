// SPDX-License-Identifier: Apache-2.0
/** The {@code statemesh domains} commands, which manage a project's CustomDomain objects. */
@NullMarked
package net.statemesh.cli.domains;

import org.jspecify.annotations.NullMarked;
