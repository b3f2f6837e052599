// SPDX-License-Identifier: Apache-2.0
/**
 * Measures the CPU, memory, disk and bandwidth of nodes. Start with {@code CapacityVerifier}, which runs on a control
 * machine, and {@code Prover}, which runs in a pod.
 */
@NullMarked
package net.statemesh.capacity.proof;

import org.jspecify.annotations.NullMarked;
