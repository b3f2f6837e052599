// SPDX-License-Identifier: Apache-2.0
/** The commands for a project's members and its audit trail. */
@NullMarked
package net.statemesh.cli.members;

import org.jspecify.annotations.NullMarked;
