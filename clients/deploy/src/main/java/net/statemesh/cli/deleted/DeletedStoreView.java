// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deleted;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import net.statemesh.api.application.Absent;
import net.statemesh.api.deleted.DeletedStoreStatus;
import net.statemesh.api.deleted.StoreKind;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.machine.Json;

/**
 * A deleted bucket, file system, database or volume as users see it. Times are in RFC 3339 format.
 *
 * @param kind {@code bucket}, {@code filesystem}, {@code database} or {@code volume}
 * @param id tells stores of the same name apart
 * @param erasing whether it can no longer be restored
 * @param message why it was not restored or erased, or empty
 * @param projectDeleted whether it is a volume that has outlived its project
 */
public record DeletedStoreView(
        String project,
        String kind,
        String name,
        String id,
        String deletedAt,
        String eraseAt,
        boolean erasing,
        String message,
        boolean projectDeleted) {
    static final String VOLUME = "volume";

    static DeletedStoreView ofResource(JsonNode resource) {
        DeletedStoreStatus status = Json.tolerant().convertValue(resource.get("status"), DeletedStoreStatus.class);
        return new DeletedStoreView(
                resource.at("/metadata/namespace").asText(),
                status.kind().word(),
                status.name(),
                resource.at("/metadata/name").asText(),
                status.deletedAt(),
                status.eraseAt(),
                status.phase() == DeletedStoreStatus.Phase.ERASING
                        || resource.at("/spec/purge").asBoolean(),
                Absent.or(status.message(), ""),
                false);
    }

    static DeletedStoreView ofVolume(JsonNode volume) {
        String deletedAt = volume.at("/status/deletedAt").asText();
        return new DeletedStoreView(
                volume.at("/metadata/namespace").asText(),
                VOLUME,
                volume.at("/status/claim").asText(),
                volume.at("/metadata/name").asText(),
                deletedAt,
                volumeErasure(deletedAt),
                volume.at("/spec/purge").asBoolean(),
                "",
                false);
    }

    static DeletedStoreView ofOrphan(JsonNode persistentVolume) {
        JsonNode annotations = persistentVolume.at("/metadata/annotations");
        String orphanedAt = annotations.path(VolumeNames.ORPHANED_AT).asText();
        return new DeletedStoreView(
                persistentVolume.at("/spec/claimRef/namespace").asText(),
                VOLUME,
                persistentVolume.at("/spec/claimRef/name").asText(),
                persistentVolume.at("/metadata/name").asText(),
                orphanedAt,
                volumeErasure(orphanedAt),
                annotations.has(VolumeNames.PURGE),
                "",
                true);
    }

    /** Returns when the zone erases a volume that was deleted at this time. */
    public static String volumeErasure(String deletedAt) {
        return Instant.parse(deletedAt).plus(VolumeNames.KEPT).toString();
    }

    boolean matches(String typed) {
        return List.of(id, name, kind + "/" + name).contains(typed);
    }

    /** Returns a phrase such as {@code file system 'media'}. */
    String title() {
        return (kind.equals(StoreKind.FILE_SYSTEM.word()) ? StoreKind.FILE_SYSTEM.noun() : kind) + " '" + name + "'";
    }

    String identity() {
        return id + " is the " + title() + " of project '" + project + "', deleted at " + deletedAt;
    }
}
