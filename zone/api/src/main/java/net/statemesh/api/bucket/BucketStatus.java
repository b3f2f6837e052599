// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.bucket;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import net.statemesh.api.application.Absent;
import org.jspecify.annotations.Nullable;

/** The observed state of a bucket, written by the master. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record BucketStatus(
        @JsonPropertyDescription("Ready means that the settings and keys of the observed generation are in force.")
        Phase phase,

        @JsonPropertyDescription("What needs attention, as one word.") @Nullable
        String reason,

        @JsonPropertyDescription("The details of the reason.") @Nullable
        String message,

        @JsonPropertyDescription("The generation of the spec that this status describes.")
        Long observedGeneration,

        @JsonPropertyDescription("The value of the annotation statemesh.net/refresh when this status was observed.")
        @Nullable
        String refreshed,

        @JsonPropertyDescription("Where the objects are stored. It is chosen once.") @Nullable
        Backend backend,

        @JsonPropertyDescription("The name of the bucket in S3 requests. It is absent until the bucket exists.")
        @Nullable
        String bucketName,

        @JsonPropertyDescription("The S3 endpoint for clients outside the zone.") @Nullable
        String endpoint,

        @JsonPropertyDescription("The S3 endpoint for the project's pods.") @Nullable
        String internalEndpoint,

        @JsonPropertyDescription("The path-style URL of the bucket.") @Nullable
        String url,

        @JsonPropertyDescription("The region that clients sign requests for.") @Nullable
        String region,

        @JsonPropertyDescription(
                "The size of all versions and unfinished uploads. It is absent on an external cluster.")
        @Nullable
        Long sizeBytes,

        @JsonPropertyDescription("The number of object versions. It is absent on an external cluster.") @Nullable
        Long objects,

        @JsonPropertyDescription("Whether the bucket held no data when it was last observed.")
        Boolean empty,

        @JsonPropertyDescription("The keys that are in force.")
        List<Key> keys,

        @JsonPropertyDescription("Whether publicRead, the bucket's policy or an ACL allows requests without a key.")
        Boolean allowsAnonymous,

        @JsonPropertyDescription(
                "The ID under which the object server stores the objects. Absent means the bucket's name.")
        @Nullable
        String dataId) {
    public static final BucketStatus NEW = new BucketStatus(
            Phase.PENDING, null, null, 0L, null, null, null, null, null, null, null, null, null, true, List.of());

    public BucketStatus {
        phase = Absent.or(phase, Phase.PENDING);
        observedGeneration = Absent.or(observedGeneration, 0L);
        empty = Absent.or(empty, true);
        keys = Absent.list(keys);
        allowsAnonymous = Absent.or(allowsAnonymous, false);
    }

    /** For a private bucket. */
    public BucketStatus(
            Phase phase,
            @Nullable String reason,
            @Nullable String message,
            Long observedGeneration,
            @Nullable String refreshed,
            @Nullable Backend backend,
            @Nullable String bucketName,
            @Nullable String endpoint,
            @Nullable String internalEndpoint,
            @Nullable String url,
            @Nullable String region,
            @Nullable Long sizeBytes,
            @Nullable Long objects,
            Boolean empty,
            List<Key> keys) {
        this(
                phase,
                reason,
                message,
                observedGeneration,
                refreshed,
                backend,
                bucketName,
                endpoint,
                internalEndpoint,
                url,
                region,
                sizeBytes,
                objects,
                empty,
                keys,
                false,
                null);
    }

    public BucketStatus withDataId(String id) {
        return new BucketStatus(
                phase,
                reason,
                message,
                observedGeneration,
                refreshed,
                backend,
                bucketName,
                endpoint,
                internalEndpoint,
                url,
                region,
                sizeBytes,
                objects,
                empty,
                keys,
                allowsAnonymous,
                id);
    }

    /** Whether the bucket was created in its backend, and so may hold data. */
    public boolean wasProvisioned() {
        return bucketName != null;
    }

    /** The state of a bucket in one word. */
    public enum Phase {
        @JsonProperty("Pending")
        PENDING,
        @JsonProperty("Ready")
        READY,
        @JsonProperty("Unavailable")
        UNAVAILABLE,
        @JsonProperty("Terminating")
        TERMINATING
    }

    /** Where a bucket's objects are stored. */
    public enum Backend {
        /** The project's object server. */
        @JsonProperty("Zone")
        ZONE,
        /** The S3 cluster that the administrator has configured. */
        @JsonProperty("External")
        EXTERNAL
    }

    /** A key without its secret part. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Key(
            @JsonPropertyDescription("The key's name in the spec.")
            String name,

            @JsonPropertyDescription("What the key allows.") BucketKey.Permission permission,
            @JsonPropertyDescription("The access key ID.") String accessKeyId,

            @JsonPropertyDescription("The Secret that holds the credentials.")
            String secret) {}
}
