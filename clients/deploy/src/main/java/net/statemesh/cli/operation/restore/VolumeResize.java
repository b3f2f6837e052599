// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.restore;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.function.BiConsumer;
import net.statemesh.api.Quantities;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.vm.VmSpec;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.billing.StorePart;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.OperationPlan;
import net.statemesh.cli.store.Expenses;
import net.statemesh.cli.store.ProjectVms;
import net.statemesh.cli.store.ProjectVolumes;
import net.statemesh.cli.store.VmCost;
import net.statemesh.cli.store.VmView;
import net.statemesh.cli.store.VolumeErrors;
import net.statemesh.cli.store.VolumeView;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;

/** Makes a volume larger. */
public record VolumeResize(ProjectVolumes volumes, String name, Waiting waiting) {
    /** The zone rounds sizes up to a multiple of this. */
    static final long ROUNDING_BYTES = 1 << 20;

    /** The result is the size in bytes. A growth that the zone refuses is withdrawn. */
    public Operation<Long> to(Quantity size) {
        long bytes = Quantities.bytes(size);
        VolumeView before = volumes.findOwn(name);
        requireGrowth(size, before.sizeBytes());
        OperationPlan.Builder plan = plan("The volume '" + name + "' grows to " + size + ".");
        expenses()
                .plan(
                        plan,
                        NewVolume.parts(name, before.sizeBytes()).stream()
                                .map(StorePart::spec)
                                .toList(),
                        NewVolume.parts(name, bytes));
        return new Operation<>(plan.build(), _ -> {
            request(before, bytes);
            if (!waiting.isWanted()) {
                return bytes;
            }
            String refusal = VolumeStatus.cannotGrowTo(bytes);
            VolumeView after = volumes.await(
                    before.claim(),
                    waiting.timeout(),
                    "resized",
                    volume -> volume.sizeBytes() >= bytes || volume.trouble().startsWith(refusal));
            if (after.sizeBytes() < bytes) {
                request(before, after.sizeBytes());
                throw new StateMeshException(
                        VolumeErrors.REFUSED, "The volume '" + name + "' was not resized: " + after.trouble() + ".");
            }
            return after.sizeBytes();
        });
    }

    /** Like {@link #to}, but if the volume is a machine's disk, the size is that of the disk. The zone then resizes the volume. */
    public Operation<Long> toUsable(Quantity size) {
        ProjectVms machines = new ProjectVms(volumes.api(), volumes.project());
        return machines.all().stream()
                .filter(machine -> machine.claims().contains(name))
                .findFirst()
                .map(machine -> disk(machines, machine, size))
                .orElseGet(() -> to(size));
    }

    private Operation<Long> disk(ProjectVms machines, VmView machine, Quantity size) {
        BiConsumer<VmView, ObjectNode> grow = (current, spec) ->
                ((ObjectNode) spec.path("disks").path(current.claims().indexOf(name))).put("size", size.toString());
        VmSpec before = machine.spec();
        requireGrowth(size, before.disks().get(machine.claims().indexOf(name)).sizeBytes());
        ObjectNode document = machine.copyOfSpec();
        grow.accept(machine, document);
        VmSpec after = Json.standard().convertValue(document, VmSpec.class);
        machines.validate(machine.name(), after);
        OperationPlan.Builder plan =
                plan("The disk of '" + machine.name() + "' on the volume '" + name + "' grows to " + size + ".");
        expenses()
                .plan(
                        plan,
                        List.of(VmCost.application(before, before.disks(), true)),
                        List.of(new StorePart(
                                name, "disks of " + machine.name(), VmCost.application(after, after.disks(), true))));
        return new Operation<>(plan.build(), _ -> {
            machines.change(machine.name(), grow);
            return Quantities.bytes(size);
        });
    }

    private void requireGrowth(Quantity size, long presentBytes) {
        if (Quantities.bytes(size) < presentBytes - ROUNDING_BYTES) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "The size is '" + size + "': it must be " + Quantities.ofBytes(presentBytes)
                            + " or more, because a volume cannot shrink.",
                    "copy its files to a smaller volume");
        }
    }

    private OperationPlan.Builder plan(String change) {
        return OperationPlan.asking("Resize the volume '" + name + "'?")
                .changes(change)
                .stays("Its data stays. It cannot shrink again.");
    }

    private Expenses expenses() {
        return new Expenses(volumes.api(), volumes.project());
    }

    /** Kubernetes never lowers a request, so an annotation corrects one that was too large to be met. */
    private void request(VolumeView volume, long bytes) {
        String claim = volumes.claimPath(volume.name());
        String size = Quantities.ofBytes(bytes).toString();
        ObjectNode patch = instead(null);
        patch.withObject("/spec/resources/requests").put("storage", size);
        try {
            volumes.api().mergePatch(claim, patch);
        } catch (StateMeshException e) {
            String request = volumes.api()
                    .find(claim)
                    .orElseThrow(() -> e)
                    .at("/spec/resources/requests/storage")
                    .asText();
            if (Quantities.bytes(new Quantity(request)) <= bytes) {
                throw e;
            }
            volumes.api().mergePatch(claim, instead(request + "=" + size));
        }
    }

    private static ObjectNode instead(@Nullable String value) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.withObject("/metadata/annotations").put(VolumeNames.SIZE_INSTEAD, value);
        return patch;
    }
}
