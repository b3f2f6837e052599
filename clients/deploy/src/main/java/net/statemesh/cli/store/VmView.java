// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import net.statemesh.api.vm.VmSpec;
import net.statemesh.api.vm.VmStatus;
import net.statemesh.machine.Json;

/** A VirtualMachine as the API returned it. */
public record VmView(JsonNode document) {
    public String name() {
        return document.at("/metadata/name").asText();
    }

    public String uid() {
        return document.at("/metadata/uid").asText();
    }

    public VmSpec spec() {
        return Json.standard().convertValue(document.path("spec"), VmSpec.class);
    }

    public ObjectNode copyOfSpec() {
        return document.path("spec").deepCopy();
    }

    public VmStatus status() {
        return document.has("status")
                ? Json.standard().convertValue(document.path("status"), VmStatus.class)
                : VmStatus.NEW;
    }

    /** Whether the status describes the current spec. */
    public boolean isObserved() {
        return status().observedGeneration()
                == document.at("/metadata/generation").asLong();
    }

    public String phase() {
        return Json.standard().convertValue(status().phase(), String.class);
    }

    public String state() {
        return phase() + (status().message() == null ? "" : ": " + status().message());
    }

    public String accelerator() {
        return status().emulated() ? "emulation" : "KVM";
    }

    public List<String> claims() {
        return spec().disks().stream().map(disk -> disk.claim(name())).toList();
    }
}
