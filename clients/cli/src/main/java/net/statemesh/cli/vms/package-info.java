// SPDX-License-Identifier: Apache-2.0
/** The {@code vms} commands. */
@NullMarked
package net.statemesh.cli.vms;

import org.jspecify.annotations.NullMarked;
