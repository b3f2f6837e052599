// SPDX-License-Identifier: Apache-2.0
/**
 * The {@code VirtualMachine} resource, and the contract between the master and the runner in a virtual machine's pod.
 */
@NullMarked
package net.statemesh.api.vm;

import org.jspecify.annotations.NullMarked;
