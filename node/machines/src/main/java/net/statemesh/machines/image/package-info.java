// SPDX-License-Identifier: Apache-2.0
/** Builds the runner's container image and the tiny guest from the packages of a Debian or Ubuntu machine. */
@NullMarked
package net.statemesh.machines.image;

import org.jspecify.annotations.NullMarked;
