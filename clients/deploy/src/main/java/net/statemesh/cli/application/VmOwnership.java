// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.application;

import com.fasterxml.jackson.databind.JsonNode;
import net.statemesh.api.vm.VirtualMachine;
import net.statemesh.machines.VmErrors;

/** Protects the application of a virtual machine. The master would undo a change to it, but the guest could restart in between. */
public final class VmOwnership {
    private VmOwnership() {}

    public static void rejectChange(JsonNode application) {
        if (application.at("/metadata/labels").has(VirtualMachine.LABEL)
                && application.path("metadata").has("ownerReferences")) {
            throw VmErrors.of(
                    VmErrors.CONFLICT,
                    "'" + application.at("/metadata/name").asText()
                            + "' is a virtual machine, which only the vms commands can change.",
                    "statemesh vms --help");
        }
    }
}
