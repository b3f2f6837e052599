// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.vm;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import net.statemesh.api.application.PortSpec;
import org.jspecify.annotations.Nullable;

/**
 * The configuration that the master writes for the runner, the process that drives QEMU in a virtual machine's pod. Any
 * change of its JSON form replaces the pod, so a new field must be omitted while it has its default.
 *
 * @param disks the names of the disks, starting with the root disk
 * @param importOnly whether the runner only fills the root disk, and does not start the guest
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record RunnerConfig(
        String project,
        String name,
        int cpus,
        long memoryBytes,
        VmSpec.Firmware firmware,
        boolean kvm,
        @Nullable VmImage image,
        boolean importOnly,
        List<String> disks,
        List<PortSpec> ports,
        List<String> sshKeys) {

    /** Returns the cloud-init instance ID. It survives moves and restores, so cloud-init keeps the SSH host keys. */
    public String instanceId() {
        return project + "." + name;
    }
}
