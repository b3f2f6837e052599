// SPDX-License-Identifier: Apache-2.0
/** The command {@code bridge}. */
@NullMarked
package net.statemesh.cli.bridge;

import org.jspecify.annotations.NullMarked;
