// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.vm;

import java.util.List;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.vm.VmStatus;

/** The next write that a virtual machine needs. Each write triggers another reconciliation. */
public sealed interface VmStep {
    /** Creates or updates the Application. */
    record Apply(ApplicationSpec spec) implements VmStep {}

    /**
     * Sets {@code spec.stopped}, and a new restart nonce so that a later start cannot reuse the pod that has exited.
     */
    record Stop(StopCause cause, String restartNonce) implements VmStep {}

    /** Removes the cause of the previous stop from a machine that was started again. */
    record ClearStopCause() implements VmStep {}

    /** Destroys those of the empty claims that were created for this machine, and then writes the status. */
    record Discard(List<String> claims, VmStatus status) implements VmStep {}

    /** Writes the status if it has changed. */
    record Report(VmStatus status) implements VmStep {}
}
