// SPDX-License-Identifier: Apache-2.0
/** Volumes with the product's own heads, copies, files and catalog, on machines that fail. Ratis is played: one catalog, often out of reach. */
@NullMarked
package net.statemesh.block.simulator;

import org.jspecify.annotations.NullMarked;
