// SPDX-License-Identifier: Apache-2.0
/** The health checks that the CLI, the console and the alerts share. Start with {@code ZoneObserver}. */
@NullMarked
package net.statemesh.cli.health;

import org.jspecify.annotations.NullMarked;
