// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.vms;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import net.statemesh.api.vm.VmSpec;
import net.statemesh.api.vm.VmStatus;
import net.statemesh.machine.Json;

/** A VirtualMachine as the API returned it. */
record VmView(JsonNode document) {
    String name() {
        return document.at("/metadata/name").asText();
    }

    String uid() {
        return document.at("/metadata/uid").asText();
    }

    VmSpec spec() {
        return Json.standard().convertValue(document.path("spec"), VmSpec.class);
    }

    ObjectNode copyOfSpec() {
        return document.path("spec").deepCopy();
    }

    VmStatus status() {
        return document.has("status")
                ? Json.standard().convertValue(document.path("status"), VmStatus.class)
                : VmStatus.NEW;
    }

    /** Whether the status describes the current spec. */
    boolean isObserved() {
        return status().observedGeneration()
                == document.at("/metadata/generation").asLong();
    }

    String phase() {
        return Json.standard().convertValue(status().phase(), String.class);
    }

    String state() {
        return phase() + (status().message() == null ? "" : ": " + status().message());
    }

    String accelerator() {
        return status().emulated() ? "emulation" : "KVM";
    }

    List<String> claims() {
        return spec().disks().stream().map(disk -> disk.claim(name())).toList();
    }
}
