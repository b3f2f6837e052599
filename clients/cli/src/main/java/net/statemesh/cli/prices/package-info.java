// SPDX-License-Identifier: Apache-2.0
/** The {@code prices} commands. */
@NullMarked
package net.statemesh.cli.prices;

import org.jspecify.annotations.NullMarked;
