// SPDX-License-Identifier: Apache-2.0
/**
 * Translates a VirtualMachine into an Application, and the state of that Application back. Start with
 * {@link net.statemesh.zone.plan.vm.VmPlanner}.
 */
@NullMarked
package net.statemesh.zone.plan.vm;

import org.jspecify.annotations.NullMarked;
