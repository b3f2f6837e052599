// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.restore;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import net.statemesh.api.vm.VmImage;
import net.statemesh.api.vm.VmSpec;
import net.statemesh.cli.application.Words;
import net.statemesh.cli.billing.StorePart;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.OperationPlan;
import net.statemesh.cli.store.Expenses;
import net.statemesh.cli.store.KeptDisks;
import net.statemesh.cli.store.ProjectVms;
import net.statemesh.cli.store.VmCost;
import net.statemesh.cli.store.VmView;
import net.statemesh.machine.Json;
import net.statemesh.machines.VmErrors;
import org.jspecify.annotations.Nullable;

/** Creates a virtual machine from an image that the zone can fetch. */
public final class MachineCreation {
    private MachineCreation() {}

    /** Returns the spec of a new machine with its default sizes. */
    public static ObjectNode defaults(@Nullable String image) {
        boolean isTiny = VmImage.TINY.equals(image);
        ObjectNode spec = Json.object().put("memory", isTiny ? "256Mi" : "1Gi");
        spec.putArray("disks").addObject().put("name", KeptDisks.ROOT).put("size", isTiny ? "256Mi" : "10Gi");
        return spec;
    }

    /** Whether the text is a path or a single word, which must not be taken for the name of a container disk. */
    public static boolean isFileName(String image) {
        return !image.equals(VmImage.TINY)
                && !image.contains("://")
                && image.matches("[./~].*|[^:/]*|[^:]*\\.(qcow2|img|raw|iso)");
    }

    public static Operation<VmView> plan(ProjectVms machines, String name, ObjectNode document) {
        VmSpec spec = Json.standard().convertValue(document, VmSpec.class);
        machines.checkNew(name, spec);
        String image = document.at("/image/source").asText();
        if (isFileName(image)) {
            throw VmErrors.of(
                    VmErrors.INVALID,
                    "The image is '" + image + "', which is neither a URL nor the full name of a container disk.",
                    "use the HTTPS URL of a cloud image, a container disk with its registry or tag, or tiny");
        }
        if (machines.keptDisks(name, Map.of(), DeployListener.SILENT).hasRoot()) {
            throw VmErrors.of(
                    VmErrors.CONFLICT,
                    "The root disk of an earlier machine '" + name
                            + "' still exists, and an image never overwrites a disk.",
                    "choose another name, or delete that volume");
        }
        OperationPlan.Builder plan = OperationPlan.asking("Create the machine '" + name + "'?")
                .changes("The new machine '" + name + "' has " + Words.count(spec.cpus(), "CPU") + ", " + spec.memory()
                        + " of memory and a disk of " + spec.disks().getFirst().size() + ".");
        price(plan, machines, name, spec);
        return new Operation<>(plan.build(), _ -> machines.create(name, document));
    }

    static void price(OperationPlan.Builder plan, ProjectVms machines, String name, VmSpec spec) {
        new Expenses(machines.api(), machines.project())
                .plan(
                        plan,
                        List.of(),
                        List.of(new StorePart(name, "machine " + name, VmCost.application(spec, spec.disks(), false))));
    }
}
