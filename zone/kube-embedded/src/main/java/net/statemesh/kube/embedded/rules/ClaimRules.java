// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.status.Cause;

/** Defaults and validates PersistentVolumeClaims. */
final class ClaimRules implements KindRules {
    private static final List<String> MODES =
            List.of("ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod");
    private static final String SIZE = "/spec/resources/requests/storage";

    @Override
    public void fillIn(ObjectNode claim) {
        Json.child(claim, "spec").putIfAbsent("volumeMode", claim.textNode("Filesystem"));
    }

    @Override
    public void prepareCreate(ObjectNode claim) {
        claim.putObject("status").put("phase", "Pending");
    }

    @Override
    public void validate(ObjectNode claim, List<Cause> causes) {
        JsonNode modes = claim.at("/spec/accessModes");
        if (modes.isEmpty()) {
            causes.add(Cause.required("spec.accessModes", "at least 1 access mode is required"));
        }
        modes.valueStream()
                .map(JsonNode::asText)
                .filter(mode -> !MODES.contains(mode))
                .forEach(mode -> causes.add(Cause.notSupported("spec.accessModes", '"' + mode + '"', MODES)));
        String size = claim.at(SIZE).asText("");
        if (size.isEmpty()) {
            causes.add(Cause.required("spec.resources[storage]", ""));
        } else if (!Quantity.isValid(size) || Quantity.milli(size).signum() <= 0) {
            causes.add(Cause.invalidText("spec.resources[storage]", size, "must be greater than zero"));
        }
    }

    @Override
    public void validateUpdate(ObjectNode next, ObjectNode before, List<Cause> causes) {
        ObjectNode was = before.path("spec").deepCopy();
        ObjectNode is = next.path("spec").deepCopy();
        Stream.of("volumeName", "storageClassName")
                .filter(once -> !was.has(once))
                .forEach(is::remove);
        if (!was.without("resources").equals(is.without("resources"))) {
            causes.add(Cause.forbidden("spec", "spec is immutable after creation except resources.requests"));
        }
        String size = next.at(SIZE).asText("");
        if (isLess(size, before.at(SIZE).asText(""))
                && isLess(size, before.at("/status/capacity/storage").asText(""))) {
            causes.add(
                    Cause.forbidden("spec.resources.requests.storage", "field can not be less than status.capacity"));
        }
    }

    private static boolean isLess(String one, String other) {
        return Quantity.isValid(one)
                && Quantity.isValid(other)
                && Quantity.milli(one).compareTo(Quantity.milli(other)) < 0;
    }
}
