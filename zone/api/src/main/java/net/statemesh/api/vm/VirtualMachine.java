// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.vm;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;
import net.statemesh.api.ApiGroup;
import org.jspecify.annotations.Nullable;

/**
 * A guest operating system with persistent disks. It runs as the single replica of an Application with the same name.
 */
@Group(ApiGroup.GROUP)
@Version(ApiGroup.VERSION)
@ShortNames({"vm", "vms"})
@AdditionalPrinterColumn(name = "Phase", jsonPath = ".status.phase", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(name = "Reason", jsonPath = ".status.reason", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
        name = "Age",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
public class VirtualMachine extends CustomResource<VmSpec, VmStatus> implements Namespaced {
    /** Marks the Application of a virtual machine. The value is the machine's name. */
    public static final String LABEL = ApiGroup.GROUP + "/virtual-machine";

    /** Marks a claim that the master has created for a machine. The value is the machine's UID. */
    public static final String CREATED_FOR_LABEL = ApiGroup.GROUP + "/created-for-machine";

    /** The extended resource that gives a container {@code /dev/kvm}. */
    public static final String KVM_RESOURCE = ApiGroup.GROUP + "/kvm";

    private static final long serialVersionUID = 1;

    @Override
    protected @Nullable VmSpec initSpec() {
        return null;
    }

    @Override
    protected @Nullable VmStatus initStatus() {
        return null;
    }
}
