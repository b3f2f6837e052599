// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.vm;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.stream.Stream;
import net.statemesh.api.application.Absent;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.vm.VirtualMachine;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.zone.plan.Confinement;

/** Adds to the pod of a virtual machine what an Application cannot express. */
public final class VmPods {
    private VmPods() {}

    public static boolean isMachine(Application application) {
        return Absent.map(application.getMetadata().getLabels()).containsKey(VirtualMachine.LABEL);
    }

    /**
     * Removes all privileges, and requests the KVM device if the machine uses it. The pod of any other application is
     * returned unchanged.
     */
    public static PodSpec adapt(Application application, PodSpec pod) {
        if (!isMachine(application)) {
            return pod;
        }
        PodSpec adapted = pod.edit()
                .withSecurityContext(Confinement.ofPod()
                        .edit()
                        .addNewSysctl("net.ipv4.ip_unprivileged_port_start", "0")
                        .build())
                .build();
        Stream.concat(adapted.getInitContainers().stream(), adapted.getContainers().stream())
                .forEach(container -> container.setSecurityContext(Confinement.ofContainer()
                        .edit()
                        .withRunAsUser(container.getSecurityContext().getRunAsUser())
                        .withRunAsGroup(container.getSecurityContext().getRunAsGroup())
                        .build()));
        if (usesKvm(application.getSpec())) {
            Container runner = adapted.getContainers().getFirst();
            Quantity one = new Quantity("1");
            runner.setResources(runner.getResources()
                    .edit()
                    .addToRequests(VirtualMachine.KVM_RESOURCE, one)
                    .addToLimits(VirtualMachine.KVM_RESOURCE, one)
                    .build());
        }
        return adapted;
    }

    /** Marks a new claim of a virtual machine. The claim of any other application stays unchanged. */
    public static void mark(Application application, PersistentVolumeClaim claim) {
        if (isMachine(application)) {
            claim.getMetadata().getAnnotations().put(VolumeNames.MIGRATABLE, "true");
            application.getMetadata().getOwnerReferences().stream()
                    .findFirst()
                    .ifPresent(machine ->
                            claim.getMetadata().getLabels().put(VirtualMachine.CREATED_FOR_LABEL, machine.getUid()));
        }
    }

    /**
     * Whether the claim and its volume were both made for this machine. A new claim can also get the volume of an
     * earlier one.
     */
    public static boolean isCreatedFor(VirtualMachine machine, PersistentVolumeClaim claim) {
        return machine.getMetadata()
                        .getUid()
                        .equals(claim.getMetadata().getLabels().get(VirtualMachine.CREATED_FOR_LABEL))
                && VolumeNames.idOfClaim(claim.getMetadata().getUid())
                        .equals(claim.getSpec().getVolumeName());
    }

    static boolean usesKvm(ApplicationSpec spec) {
        return spec.requirements() != null && spec.requirements().virtualisation();
    }
}
