// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.store;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Labels;
import net.statemesh.api.vm.VirtualMachine;
import net.statemesh.api.vm.VmSpec;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.machine.Json;

/**
 * How a machine last used a volume. It is an annotation of the Volume, which outlives the machine and the claim. For
 * another storage driver, the claim has it.
 *
 * @param position the index among the machine's disks, which is 0 for the root disk
 * @param replaced whether another volume has taken this one's place
 * @param adopted whether the volume was created for something else, so that it is not deleted with the machine
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record DiskRecord(
        String machine,
        String machineUid,
        String disk,
        int position,
        long sizeBytes,
        VmSpec.Firmware firmware,
        boolean replaced,
        boolean adopted) {
    private static final String ANNOTATION = ApiGroup.GROUP + "/machine-disk";

    /** Empty unless the volume has a valid record of a machine with this name. */
    static Optional<DiskRecord> of(String machine, VolumeView volume) {
        JsonNode text = volume.volume().at("/metadata/annotations").path(ANNOTATION);
        if (text.isMissingNode()) {
            text = volume.claim().at("/metadata/annotations").path(ANNOTATION);
        }
        try {
            return Optional.<DiskRecord>ofNullable(Json.standard()
                            .readerFor(DiskRecord.class)
                            .with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                            .readValue(text.asText("null")))
                    .filter(found -> found.machine.equals(machine));
        } catch (JsonProcessingException _) {
            return Optional.empty();
        }
    }

    /** Whether the master or {@code vms restore} created the volume for a machine with this name. */
    static boolean wasCreatedFor(String machine, VolumeView volume) {
        JsonNode metadata = volume.claim().path("metadata");
        return of(machine, volume)
                .map(found -> !found.adopted)
                .orElseGet(() -> metadata.path("labels")
                                .path(Labels.APPLICATION)
                                .asText()
                                .equals(machine)
                        && (metadata.path("labels").has(VirtualMachine.CREATED_FOR_LABEL)
                                || metadata.path("annotations").has(VolumeNames.SOURCE)));
    }

    /** Whether the volume is or was this disk of a machine with this name. */
    static boolean wasDisk(String machine, String disk, VolumeView volume) {
        String first = machine + "-" + disk;
        return of(machine, volume)
                .map(found -> found.disk.equals(disk))
                .orElseGet(() -> wasCreatedFor(machine, volume)
                        && (volume.name().equals(first)
                                || volume.name().replaceFirst("-r\\d+$", "").equals(first)));
    }

    ObjectNode asPatch() {
        ObjectNode patch = Json.object();
        patch.putObject("metadata")
                .putObject("annotations")
                .put(ANNOTATION, Json.tree(this).toString());
        return patch;
    }
}
