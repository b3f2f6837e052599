// SPDX-License-Identifier: Apache-2.0
/** The master's side of the health protocol, which receives UDP heartbeats and writes verdicts on nodes. */
@NullMarked
package net.statemesh.zone.health;

import org.jspecify.annotations.NullMarked;
