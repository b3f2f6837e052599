// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.deleted;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.Map;
import net.statemesh.api.application.Absent;
import org.jspecify.annotations.Nullable;

/** What the zone keeps of a deleted store. Only the master writes it. Times are in RFC 3339 format. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record DeletedStoreStatus(
        @JsonPropertyDescription("The kind of the deleted resource.")
        StoreKind kind,

        @JsonPropertyDescription("The name of the deleted resource.")
        String name,

        @JsonPropertyDescription("A store that is Erasing can no longer be restored.")
        Phase phase,

        @JsonPropertyDescription("Why the store was not restored or erased.") @Nullable
        String message,

        @JsonPropertyDescription("When the store was deleted.")
        String deletedAt,

        @JsonPropertyDescription("When its data is erased.") String eraseAt,

        @JsonPropertyDescription("The deleted resource with its status, as JSON.")
        String resource,

        @JsonPropertyDescription("The volume with its data. That of a bucket also holds the project's other buckets.")
        @Nullable
        Claim claim,

        @JsonPropertyDescription("The bucket that was deleted with it, and that is restored and erased with it.")
        @Nullable
        Part bucket) {

    public DeletedStoreStatus with(Phase newPhase, @Nullable String newMessage, String newEraseAt) {
        return new DeletedStoreStatus(kind, name, newPhase, newMessage, deletedAt, newEraseAt, resource, claim, bucket);
    }

    /** The state of a deleted store in one word. */
    public enum Phase {
        @JsonProperty("Deleted")
        DELETED,
        @JsonProperty("Erasing")
        ERASING
    }

    /** What is needed to claim a volume again. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Claim(
            @JsonPropertyDescription("The name of the PersistentVolumeClaim.")
            String name,

            @JsonPropertyDescription("The ID of the volume.")
            String volume,

            @JsonPropertyDescription("The size that the claim requested.")
            Long sizeBytes,

            @JsonPropertyDescription("The claim's StorageClass.") @Nullable
            String storageClass,

            @JsonPropertyDescription("The claim's labels.") Map<String, String> labels) {
        public Claim {
            labels = Absent.map(labels);
        }
    }

    /** A bucket that belongs to a file system or a database. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Part(
            @JsonPropertyDescription("The name of the Bucket.")
            String name,

            @JsonPropertyDescription("The name of its DeletedStore.")
            String deletedStore) {}
}
