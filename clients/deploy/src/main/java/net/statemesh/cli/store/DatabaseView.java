// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.store;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.Quantities;
import net.statemesh.api.Reason;
import net.statemesh.api.database.DatabaseSpec;
import net.statemesh.api.database.DatabaseStatus;
import net.statemesh.machine.Json;

/** A Database as the API server returned it. */
public record DatabaseView(JsonNode document) {
    public String name() {
        return document.at("/metadata/name").asText();
    }

    public String uid() {
        return document.at("/metadata/uid").asText();
    }

    public DatabaseSpec spec() {
        return Json.standard().convertValue(document.path("spec"), DatabaseSpec.class);
    }

    public DatabaseStatus status() {
        return document.has("status")
                ? Json.standard().convertValue(document.path("status"), DatabaseStatus.class)
                : DatabaseStatus.NEW;
    }

    /** The size of the volume, or 0 until it is provisioned. */
    public long provisionedBytes() {
        return Objects.requireNonNullElse(status().volumeBytes(), 0L);
    }

    /** The size that is charged. It exceeds that of the spec if the volume itself was resized. */
    public Quantity size() {
        return provisionedBytes() > Quantities.bytes(spec().size())
                ? Quantities.ofBytes(provisionedBytes())
                : spec().size();
    }

    public Optional<DatabaseStatus.Backups> backups() {
        return Optional.ofNullable(status().backups());
    }

    public boolean isDeleted() {
        return document.path("metadata").has("deletionTimestamp");
    }

    /** Whether the status describes the current spec. */
    public boolean isObserved() {
        return status().observedGeneration()
                == document.at("/metadata/generation").asLong();
    }

    public boolean isReady() {
        return status().phase() == DatabaseStatus.Phase.READY;
    }

    /** A server stays ready while its agent cannot apply a change. */
    public boolean followsSpec() {
        return isReady() && !Reason.DATABASE_UNAVAILABLE.equals(status().reason());
    }

    /** Whether the spec cannot take effect until the owner acts. */
    public boolean isStuck() {
        return isDeleted()
                || status().phase() == DatabaseStatus.Phase.FAILED
                || Stream.of(
                                Reason.INVALID,
                                Reason.QUOTA_EXCEEDED,
                                Reason.BEYOND_SPEND_LIMIT,
                                Reason.PROJECT_SUSPENDED,
                                Reason.OUT_OF_FUNDS,
                                Reason.SPEND_LIMIT_REACHED)
                        .anyMatch(reason -> reason.equals(status().reason()));
    }

    /** Whether the status at this JSON pointer repeats the nonce that has the same name in the spec. */
    public boolean hasEchoed(String pointer) {
        return document.at(pointer).equals(document.at("/spec" + pointer.substring(pointer.lastIndexOf('/'))));
    }

    public String phase() {
        return document.at("/status/phase").asText("Pending");
    }

    public String message() {
        return Objects.toString(status().message(), "");
    }

    public List<String> details() {
        return message().isEmpty() ? List.of() : List.of(message());
    }

    public String engine() {
        return (spec().engine().word() + " " + Objects.toString(status().version(), "")).strip();
    }
}
