// SPDX-License-Identifier: Apache-2.0
/**
 * Validates disk images and user data. The runner checks both, and the CLI checks local files before it creates
 * anything.
 */
@NullMarked
package net.statemesh.machines.input;

import org.jspecify.annotations.NullMarked;
