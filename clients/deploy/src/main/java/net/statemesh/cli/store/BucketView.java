// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.store;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import net.statemesh.api.Reason;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.bucket.BucketKey;
import net.statemesh.api.bucket.BucketSpec;
import net.statemesh.api.bucket.BucketStatus;
import net.statemesh.machine.Json;

/** A Bucket as the API server returned it. */
public record BucketView(JsonNode document) {
    public String name() {
        return document.at("/metadata/name").asText();
    }

    public BucketSpec spec() {
        return Json.standard().convertValue(document.path("spec"), BucketSpec.class);
    }

    public BucketStatus status() {
        return document.has("status")
                ? Json.standard().convertValue(document.path("status"), BucketStatus.class)
                : BucketStatus.NEW;
    }

    public boolean isDeleted() {
        return document.path("metadata").has("deletionTimestamp");
    }

    /** Whether the status describes the current spec and the last request for a refresh. */
    public boolean isObserved() {
        return status().observedGeneration()
                        == document.at("/metadata/generation").asLong()
                && Objects.equals(
                        status().refreshed(),
                        document.at("/metadata/annotations")
                                .path(Bucket.REFRESH)
                                .textValue());
    }

    /**
     * Whether the observed settings and keys are in force. A deleted bucket serves while it has objects or is in use.
     */
    public boolean isServing() {
        return status().phase() == BucketStatus.Phase.READY || hasReason(Reason.BUCKET_NOT_EMPTY, Reason.IN_USE);
    }

    /** Who can use the bucket without a key. */
    public String access() {
        if (spec().publicRead()) {
            return "public-read";
        }
        return status().allowsAnonymous() ? "public (policy or ACL)" : "private";
    }

    public boolean hasReason(String... reasons) {
        return Arrays.asList(reasons).contains(status().reason());
    }

    public String phase() {
        return document.at("/status/phase").asText("Pending");
    }

    public String message() {
        return Objects.toString(status().message(), "");
    }

    public String objects() {
        return Objects.toString(status().objects(), "-");
    }

    public static String word(BucketKey.Permission permission) {
        return permission.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
