// SPDX-License-Identifier: Apache-2.0
/** The {@code statemesh volumes} commands. */
@NullMarked
package net.statemesh.cli.volumes;

import org.jspecify.annotations.NullMarked;
