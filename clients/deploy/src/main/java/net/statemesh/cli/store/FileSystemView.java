// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.store;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Quantity;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.api.files.FileSystemSpec;
import net.statemesh.api.files.FileSystemStatus;
import net.statemesh.machine.Json;

/** A FileSystem as the API returned it. */
public record FileSystemView(JsonNode document) {
    public String name() {
        return document.at("/metadata/name").asText();
    }

    public FileSystemSpec spec() {
        return Json.standard().convertValue(document.path("spec"), FileSystemSpec.class);
    }

    public FileSystemStatus status() {
        return document.has("status")
                ? Json.standard().convertValue(document.get("status"), FileSystemStatus.class)
                : FileSystemStatus.NEW;
    }

    public boolean isObserved() {
        return status().observedGeneration()
                == document.at("/metadata/generation").asLong();
    }

    public boolean isReady() {
        return status().phase() == FileSystemStatus.Phase.READY;
    }

    public String phase() {
        return document.at("/status/phase").asText("Pending");
    }

    public String state() {
        return phase() + (status().message() == null ? "" : ": " + status().message());
    }

    public String bucket() {
        FileSystemSpec.OwnBucket own = spec().bucket();
        return own == null
                ? FileSystemNames.service(name()) + " (zone)"
                : own.url() + (own.existingObjects() ? " (read-only)" : "");
    }

    public String quota() {
        Quantity size = spec().size();
        return size == null ? "none" : size.toString();
    }
}
