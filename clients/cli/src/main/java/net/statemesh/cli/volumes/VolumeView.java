// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.volumes;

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
import net.statemesh.cli.output.Sizes;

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

    String id() {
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

    public String provenAt() {
        return text("/backup/provenAt");
    }

    public String trouble() {
        String backup = text("/backup/failure");
        return Stream.of(text("/message"), backup.isEmpty() ? "" : "its backup failed: " + backup)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(". "));
    }

    String storageClass() {
        return claim.at("/spec/storageClassName").asText();
    }

    /** See {@link VolumeNames#SOURCE}. */
    String askedSource() {
        return annotation(VolumeNames.SOURCE);
    }

    /** Whether a restore with exactly this selection has not completed yet. */
    boolean isRestoring(String source, String sourceVolume) {
        return !isGoing()
                && askedSource().equals(source)
                && annotation(VolumeNames.SOURCE_VOLUME).equals(sourceVolume)
                && (phase().equals("Pending") || !text("/source").isEmpty());
    }

    /** The backup folder that the volume was restored from. */
    Optional<String> restoredFromUrl() {
        return Optional.of(text("/restore/source").replaceFirst("#.*", "")).filter(url -> url.contains("/"));
    }

    /** Empty unless a restore is running. */
    Optional<TransferWatch.Step> restoreStep() {
        return Optional.ofNullable(status().get("restore"))
                .filter(_ -> !text("/source").isEmpty())
                .map(restore -> new TransferWatch.Step(
                        "restoring",
                        restore.path("doneBytes").asLong(),
                        restore.path("totalBytes").asLong(),
                        text("/message")));
    }

    /** One line for each range that the restore could not fetch. */
    List<String> missingRanges() {
        return status().at("/restore/missing")
                .valueStream()
                .map(range -> Sizes.binary(range.path("lengthBytes").asLong()) + " at byte "
                        + range.path("offsetBytes").asLong() + ": "
                        + range.path("object").asText())
                .toList();
    }

    private String annotation(String key) {
        return claim.at("/metadata/annotations").path(key).asText();
    }

    long sizeBytes() {
        long made = status().path("sizeBytes").asLong();
        return made > 0
                ? made
                : Quantities.bytes(new Quantity(
                        claim.at("/spec/resources/requests/storage").asText("0")));
    }

    List<String> wantedSnapshots() {
        return volume.at("/spec/snapshots").valueStream().map(JsonNode::asText).toList();
    }

    List<String> takenSnapshots() {
        return status().path("snapshots").findValuesAsText("name");
    }

    String created() {
        return (volume.isMissingNode() ? claim : volume)
                .at("/metadata/creationTimestamp")
                .asText();
    }

    JsonNode status() {
        return volume.path("status");
    }

    String text(String pointer) {
        return status().at(pointer).asText();
    }

    ObjectNode document() {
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
