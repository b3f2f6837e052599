// SPDX-License-Identifier: Apache-2.0
/**
 * The main process of a virtual machine's container. It has no credentials, and does not depend on the control plane.
 */
@NullMarked
package net.statemesh.machines.runner;

import org.jspecify.annotations.NullMarked;
