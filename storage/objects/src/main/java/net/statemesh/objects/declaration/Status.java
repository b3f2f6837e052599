// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.declaration;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a server reports to its controller.
 *
 * @param generation The generation of the declaration in force.
 * @param declarationError Why the declaration file is invalid or unreadable.
 * @param freeBytes The space that new objects can use, without the reserve and the uploads in progress.
 * @param wantedBytes The size of the largest write that lacked space in the last five minutes and still would.
 */
public record Status(
        long generation,
        @Nullable String declarationError,
        long capacityBytes,
        long freeBytes,
        long wantedBytes,
        List<Bucket> buckets) {
    /**
     * The usage of a bucket.
     *
     * @param bytes The size of all versions and of the parts of open uploads.
     * @param objects The number of versions, without delete markers.
     * @param requests The number of authorized requests since the process started.
     * @param allowsAnonymous Whether anything is granted to anonymous callers, ignoring the policy's denials.
     * @param deniesMissingKey Whether the policy denies something to an access key that is not declared.
     */
    public record Bucket(
            String name,
            String uid,
            State state,
            long bytes,
            long objects,
            long requests,
            boolean allowsAnonymous,
            boolean deniesMissingKey) {
        /** For a private bucket without a policy. */
        public Bucket(String name, String uid, State state, long bytes, long objects, long requests) {
            this(name, uid, state, bytes, objects, requests, false, false);
        }
    }

    /** Only an active bucket can be reached through the S3 API. */
    public enum State {
        @JsonProperty("Active")
        ACTIVE,
        /** The bucket has left the declaration, or lost its name to a declared one. Its data is kept. */
        @JsonProperty("Undeclared")
        UNDECLARED,
        /** The bucket is being erased. */
        @JsonProperty("Deleting")
        DELETING,
        /**
         * The bucket is erased when none of its versions is under retention or legal hold. Until then it can be
         * declared again.
         */
        @JsonProperty("Locked")
        LOCKED
    }
}
