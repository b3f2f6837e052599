// SPDX-License-Identifier: Apache-2.0
/** The {@code prices} commands, and the cost estimate of a deploy. */
@NullMarked
package net.statemesh.cli.prices;

import org.jspecify.annotations.NullMarked;
