// SPDX-License-Identifier: Apache-2.0
/**
 * Runs a virtual machine in a pod. Start with {@code runner.Runner}. The package {@code input} validates what customers
 * supply, and {@code image} builds the pod's image.
 */
@NullMarked
package net.statemesh.machines;

import org.jspecify.annotations.NullMarked;
