// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.bucket;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.application.Absent;
import org.jspecify.annotations.Nullable;

/** The desired state of a bucket. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record BucketSpec(
        @JsonPropertyDescription(
                "The most data that the bucket may hold, including old versions and unfinished uploads.")
        @Nullable
        Quantity quota,

        @Min(1) @JsonPropertyDescription("The most objects that the bucket may hold, including old versions.") @Nullable
        Long maxObjects,

        @JsonPropertyDescription("If true, versioning is enabled. Otherwise an Admin key decides through the S3 API.")
        Boolean versioning,

        @JsonPropertyDescription("If true, object lock and versioning are enabled. Object lock cannot be disabled.")
        Boolean objectLock,

        @JsonPropertyDescription("If true, anyone can read an object without a key. Listing still requires a key.")
        Boolean publicRead,

        @Size(max = MAX_KEYS)
        @JsonPropertyDescription(
                "The access keys. Removing an entry revokes its key. Defaults to one ReadWrite key named default.")
        List<BucketKey> keys,

        @JsonPropertyDescription(
                "If true, the Bucket can be deleted with its objects, which are erased 7 days later. Otherwise a deleted Bucket stays until it is empty.")
        Boolean deleteObjects) {
    public static final int MAX_KEYS = 16;

    public BucketSpec {
        versioning = Absent.or(versioning, false);
        objectLock = Absent.or(objectLock, false);
        publicRead = Absent.or(publicRead, false);
        keys = List.copyOf(Absent.or(keys, List.of(BucketKey.DEFAULT)));
        deleteObjects = Absent.or(deleteObjects, false);
    }

    /** Returns a spec with the default key and without limits. */
    public static BucketSpec of(boolean deleteObjects) {
        return new BucketSpec(null, null, false, false, false, List.of(BucketKey.DEFAULT), deleteObjects);
    }

    public Optional<BucketKey> key(String name) {
        return keys.stream().filter(key -> key.name().equals(name)).findFirst();
    }
}
