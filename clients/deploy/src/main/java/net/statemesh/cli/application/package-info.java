// SPDX-License-Identifier: Apache-2.0
/**
 * Reads and follows the applications of a project: their state, rollouts, releases, runs and logs. Start with
 * {@code Applications}.
 */
@NullMarked
package net.statemesh.cli.application;

import org.jspecify.annotations.NullMarked;
