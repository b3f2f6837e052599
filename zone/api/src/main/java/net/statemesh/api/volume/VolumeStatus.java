// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.volume;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import net.statemesh.api.Quantities;
import org.jspecify.annotations.Nullable;

/**
 * What the zone knows of a volume. Times are of RFC 3339; a text that does not apply is empty.
 *
 * @param claim its name for people; it stays when the claim is deleted
 * @param message what is wrong, and what to do
 * @param sizeBytes 0 until it is made
 * @param storedBytes of one copy, snapshots included
 * @param filesBytes used of its file system, while that is mounted
 * @param source what it is filled from, see {@link VolumeNames#SOURCE}; empty once that has ended
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record VolumeStatus(
        String claim,
        Phase phase,
        String message,
        long sizeBytes,
        long storedBytes,
        long filesBytes,
        String usedOn,
        int wantedCopies,
        List<Copy> copies,
        List<Snapshot> snapshots,
        String source,
        String scrubbedAt,
        String deletedAt,
        @Nullable Backup backup) {
    /** How a volume is. */
    public enum Phase {
        @JsonProperty("Pending")
        PENDING,
        @JsonProperty("Healthy")
        HEALTHY,
        /** It serves, and fetches what it has not got yet from a snapshot or a backup. */
        @JsonProperty("Filling")
        FILLING,
        /** It serves with fewer copies than wanted. */
        @JsonProperty("Degraded")
        DEGRADED,
        /** Reads and writes wait. */
        @JsonProperty("Unavailable")
        UNAVAILABLE,
        @JsonProperty("Deleted")
        DELETED
    }

    /** Its state is in words for people. */
    public record Copy(String node, boolean whole, String state, long syncMicros) {}

    public record Snapshot(String name, String takenAt, long sizeBytes) {}

    /**
     * The last attempt, and what is in the bucket.
     *
     * @param names oldest first
     * @param provenAt when one was last restored into a trial volume, read and compared
     */
    public record Backup(
            String url,
            String nonce,
            String attemptedAt,
            String failure,
            List<String> names,
            long sentBytes,
            String provenAt) {}

    /** How the message begins when nodes have no room for that size. */
    public static String cannotGrowTo(long bytes) {
        return "it cannot grow to " + Quantities.ofBytes(Math.ceilDiv(bytes, 1L << 20) << 20) + ": ";
    }

    /** Of a volume that is not in the catalog. */
    public static VolumeStatus pending(String claim, String message, String source, String deletedAt) {
        return new VolumeStatus(
                claim,
                deletedAt.isEmpty() ? Phase.PENDING : Phase.DELETED,
                message,
                0,
                0,
                0,
                "",
                0,
                List.of(),
                List.of(),
                source,
                "",
                deletedAt,
                null);
    }

    /** The rest stays as it was last known. */
    public VolumeStatus unknown(String why) {
        return new VolumeStatus(
                claim,
                phase == Phase.PENDING || phase == Phase.DELETED ? phase : Phase.UNAVAILABLE,
                why,
                sizeBytes,
                storedBytes,
                filesBytes,
                usedOn,
                wantedCopies,
                copies,
                snapshots,
                source,
                scrubbedAt,
                deletedAt,
                backup);
    }
}
