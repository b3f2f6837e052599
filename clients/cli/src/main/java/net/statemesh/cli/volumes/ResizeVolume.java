// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.volumes;

import net.statemesh.cli.store.VolumeErrors;
import net.statemesh.cli.store.TypedSize;
import net.statemesh.cli.store.ProjectVolumes;
import net.statemesh.cli.store.VolumeView;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Quantity;
import net.statemesh.api.Quantities;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Sizes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code volumes resize}. */
final class ResizeVolume extends VolumeVerb {
    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the volume.")
    private String name = "";

    @Parameters(index = "1", paramLabel = "SIZE", description = "New size, such as 20Gi.")
    private String size = "";

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    ResizeVolume(Session session) {
        super(session);
    }

    @Override
    void run(ProjectVolumes volumes, Console console) {
        long bytes = Quantities.bytes(TypedSize.of("SIZE", size));
        VolumeView before = volumes.findOwn(name);
        if (bytes < before.sizeBytes() - (1 << 20)) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "SIZE is '" + size + "': it must be " + Sizes.binary(before.sizeBytes())
                            + " or more, because a volume cannot shrink.",
                    "copy its files to a smaller volume");
        }
        request(volumes, before, bytes);
        if (wait.wanted()) {
            String refusal = VolumeStatus.cannotGrowTo(bytes);
            VolumeView after = volumes.await(
                    before.claim(),
                    wait.timeout(),
                    "resized",
                    volume -> volume.sizeBytes() >= bytes || volume.trouble().startsWith(refusal));
            if (after.sizeBytes() < bytes) {
                request(volumes, before, after.sizeBytes());
                throw new StateMeshException(
                        VolumeErrors.REFUSED, "The volume '" + name + "' was not resized: " + after.trouble() + ".");
            }
            console.done("resized  " + name + " to " + Sizes.binary(after.sizeBytes()));
        }
        reportVolume(volumes, name);
    }

    private static void request(ProjectVolumes volumes, VolumeView volume, long bytes) {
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
