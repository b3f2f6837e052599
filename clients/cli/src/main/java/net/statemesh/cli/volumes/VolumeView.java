// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.volumes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Quantities;

/** A volume as people know it: its claim, which a deleted one lacks, and its Volume, which one of somebody else's class lacks. */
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

    /** Whether StateMesh's own storage has it. */
    public boolean isOwn() {
        return !volume.isMissingNode();
    }

    public boolean isDeleted() {
        return claim.isMissingNode();
    }

    /** Kubernetes keeps a deleted claim while any pod names it, also one that has ended. */
    public boolean isGoing() {
        return claim.path("metadata").has("deletionTimestamp");
    }

    public String phase() {
        return isDeleted() || isGoing()
                ? "Deleted"
                : status().path("phase").asText(claim.at("/status/phase").asText());
    }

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

    /** Of its status. */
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
                .put("class", claim.at("/spec/storageClassName").asText())
                .put("created", created());
    }

    private JsonNode any() {
        return isDeleted() ? volume : claim;
    }
}
