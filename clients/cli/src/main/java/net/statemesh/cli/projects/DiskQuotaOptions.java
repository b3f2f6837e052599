// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.projects;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.EnumMap;
import java.util.Map;
import net.statemesh.api.project.DiskQuota;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that limit a project's disk space. */
final class DiskQuotaOptions {
    private final Map<DiskQuota, String> given = new EnumMap<>(DiskQuota.class);

    @Option(
            names = "--storage",
            paramLabel = "BYTES",
            description = "Quota: size of volumes, snapshots and deleted volumes, or none.")
    void storage(String size) {
        put(DiskQuota.STORAGE, size);
    }

    @Option(names = "--images", paramLabel = "BYTES", description = "Quota: size of images in the registry, or none.")
    void images(String size) {
        put(DiskQuota.IMAGES, size);
    }

    @Option(
            names = "--ephemeral-storage",
            paramLabel = "BYTES",
            description = "Quota: size of containers' files and logs on each node, or none.")
    void ephemeralStorage(String size) {
        put(DiskQuota.EPHEMERAL_STORAGE, size);
    }

    @Option(names = "--api-objects", paramLabel = "BYTES", description = "Quota: size of API objects, or none.")
    void apiObjects(String size) {
        put(DiskQuota.API_OBJECTS, size);
    }

    private void put(DiskQuota quota, @Nullable String size) {
        given.compute(quota, (_, _) -> size);
    }

    Map<DiskQuota, String> given() {
        return given;
    }

    /** Returns the fields of a quota that get a limit. */
    ObjectNode limits() {
        ObjectNode quota = Json.object();
        given.forEach((disk, size) -> {
            if (!size.equals(DiskQuota.UNLIMITED)) {
                quota.put(disk.field(), size);
            }
        });
        return quota;
    }

    /** Returns a merge patch for a Project that removes limits. It is empty if none is to be removed. */
    ObjectNode removals() {
        ObjectNode patch = Json.object();
        given.forEach((disk, size) -> {
            if (size.equals(DiskQuota.UNLIMITED)) {
                patch.withObject("/spec/quota").putNull(disk.field());
            }
        });
        return patch;
    }
}
