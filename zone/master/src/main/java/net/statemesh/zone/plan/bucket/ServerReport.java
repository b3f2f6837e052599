// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.bucket;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import net.statemesh.api.Hostnames;
import net.statemesh.api.application.Absent;
import net.statemesh.api.bucket.Bucket;

/**
 * The status that an object server reports. The server runs on an operator's node, so the values are not trusted.
 *
 * @param generation of the declaration that is in force
 * @param wantedBytes the largest write that waits for space
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record ServerReport(
        long generation, long capacityBytes, long freeBytes, long wantedBytes, List<StoredBucket> buckets) {
    public ServerReport {
        buckets = Absent.list(buckets);
    }

    /** The data of one bucket. Its state is Active, Undeclared, Deleting or Locked. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record StoredBucket(
            String uid, String state, long bytes, long objects, boolean allowsAnonymous, boolean deniesMissingKey) {
        /** For a private bucket without a policy. */
        public StoredBucket(String uid, String state, long bytes, long objects) {
            this(uid, state, bytes, objects, false, false);
        }

        public boolean isEmpty() {
            return bytes == 0 && objects == 0;
        }

        boolean isActive() {
            return "Active".equals(state);
        }

        boolean isBeingErased() {
            return "Deleting".equals(state);
        }

        public boolean isLocked() {
            return "Locked".equals(state);
        }
    }

    public Optional<StoredBucket> of(Bucket bucket) {
        return buckets.stream()
                .filter(stored -> bucket.dataId().equals(stored.uid()))
                .findFirst();
    }

    /**
     * Chooses the ID of a new bucket's data, which is never that of a deleted bucket. It takes over the data that a
     * restored volume has under its name: the one that was serving, or else the newest.
     */
    public String dataIdFor(Bucket bucket, Set<String> deletedIds) {
        String unique = bucket.name() + "."
                + HexFormat.of().formatHex(Hostnames.digest(bucket.getMetadata().getUid()), 0, 4);
        return buckets.reversed().stream()
                .filter(stored ->
                        String.valueOf(stored.uid()).matches(Pattern.quote(bucket.name()) + "(\\.[0-9a-f]{8})?"))
                .filter(stored -> !stored.isBeingErased() && !deletedIds.contains(stored.uid()))
                .max(Comparator.comparing(StoredBucket::isActive))
                .map(StoredBucket::uid)
                .orElse(deletedIds.contains(bucket.name()) ? unique : bucket.name());
    }
}
