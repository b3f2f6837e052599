// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Quantities;
import net.statemesh.api.volume.VolumeNames;

/**
 * A volume as the user sees it. A deleted volume has no claim, and one that is unprovisioned or of another storage
 * driver has no Volume resource. An absent part is a missing node, never null.
 */
public record VolumeView(JsonNode claim, JsonNode volume) {
    public String project() {
        return any().at("/metadata/namespace").asText();
    }

    public String name() {
        return isDeleted() ? text("/claim") : claim.at("/metadata/name").asText();
    }

    public String id() {
        return volume.at("/metadata/name").asText();
    }

    /** Whether StateMesh's storage provides the volume. */
    public boolean isOwn() {
        return !volume.isMissingNode();
    }

    public boolean isDeleted() {
        return claim.isMissingNode();
    }

    /** Whether the claim is terminating. Kubernetes keeps it while any pod references it, even a finished one. */
    public boolean isGoing() {
        return claim.path("metadata").has("deletionTimestamp");
    }

    public String phase() {
        return isDeleted() || isGoing()
                ? "Deleted"
                : status().path("phase").asText(claim.at("/status/phase").asText());
    }

    /** Returns the in-sync and wanted volume replicas, such as {@code 2/3}. */
    public String copies() {
        long whole = status().path("copies")
                .valueStream()
                .filter(copy -> copy.path("whole").asBoolean())
                .count();
        return status().path("wantedCopies").asInt() == 0 ? "-" : whole + "/" + text("/wantedCopies");
    }

    /** The folder of the daily backups, or nothing. */
    public String backupUrl() {
        return volume.at("/spec/backup/url").asText();
    }

    public int backupsKept() {
        return volume.at("/spec/backup/keep").asInt();
    }

    /** The names of the backups in {@link #backupUrl}, oldest first. */
    public List<String> backups() {
        return status().at("/backup/names").valueStream().map(JsonNode::asText).toList();
    }

    public String provenAt() {
        return text("/backup/provenAt");
    }

    public String trouble() {
        String backup = text("/backup/failure");
        return Stream.of(text("/message"), backup.isEmpty() ? "" : "its backup failed: " + backup)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(". "));
    }

    public String storageClass() {
        return claim.at("/spec/storageClassName").asText();
    }

    /** See {@link VolumeNames#SOURCE}. */
    public String askedSource() {
        return annotation(VolumeNames.SOURCE);
    }

    /** Whether a restore with exactly this selection has not completed yet. */
    public boolean isRestoring(String source, String sourceVolume) {
        return !isGoing()
                && askedSource().equals(source)
                && annotation(VolumeNames.SOURCE_VOLUME).equals(sourceVolume)
                && (phase().equals("Pending") || !text("/source").isEmpty());
    }

    /** The backup folder that the volume was restored from. */
    public Optional<String> restoredFromUrl() {
        return Optional.of(text("/restore/source").replaceFirst("#.*", "")).filter(url -> url.contains("/"));
    }

    private String annotation(String key) {
        return claim.at("/metadata/annotations").path(key).asText();
    }

    public long sizeBytes() {
        long made = status().path("sizeBytes").asLong();
        return made > 0
                ? made
                : Quantities.bytes(new Quantity(
                        claim.at("/spec/resources/requests/storage").asText("0")));
    }

    public List<String> wantedSnapshots() {
        return volume.at("/spec/snapshots").valueStream().map(JsonNode::asText).toList();
    }

    public List<String> takenSnapshots() {
        return status().path("snapshots").findValuesAsText("name");
    }

    public String created() {
        return (volume.isMissingNode() ? claim : volume)
                .at("/metadata/creationTimestamp")
                .asText();
    }

    public JsonNode status() {
        return volume.path("status");
    }

    public String text(String pointer) {
        return status().at(pointer).asText();
    }

    public ObjectNode document() {
        ObjectNode document = JsonNodeFactory.instance
                .objectNode()
                .put("name", name())
                .put("project", project())
                .put("id", id());
        status().properties().forEach(field -> document.set(field.getKey(), field.getValue()));
        return document.put("phase", phase())
                .put("sizeBytes", sizeBytes())
                .put("class", storageClass())
                .put("created", created());
    }

    private JsonNode any() {
        return isDeleted() ? volume : claim;
    }
}
