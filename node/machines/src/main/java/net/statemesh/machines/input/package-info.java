// SPDX-License-Identifier: Apache-2.0
/** Validates disk images and user data. The CLI does so before it creates anything, and the runner does so again. */
@NullMarked
package net.statemesh.machines.input;

import org.jspecify.annotations.NullMarked;
