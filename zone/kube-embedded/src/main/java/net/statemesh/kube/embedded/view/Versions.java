// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.view;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.request.ResourceCall;

/** Converts custom resources between versions. Calls may block, and never modify their input. */
@FunctionalInterface
public interface Versions {
    /** Changes only the apiVersion. */
    Versions RENAMING = (_, apiVersion, objects) -> objects.stream()
            .map(each -> each.deepCopy().put("apiVersion", apiVersion))
            .toList();

    /** Converts objects that are all in other versions, preserving their order. */
    List<ObjectNode> convert(ResourceCall call, String apiVersion, List<ObjectNode> objects);

    /** Converts the custom resources that are in other versions, and returns the rest unchanged. */
    default List<ObjectNode> in(ResourceCall call, String apiVersion, List<ObjectNode> objects) {
        if (!call.type().isCustom()) {
            return objects;
        }
        List<ObjectNode> others =
                objects.stream().filter(each -> differs(call, apiVersion, each)).toList();
        if (others.isEmpty()) {
            return objects;
        }
        var converted = convert(call, apiVersion, others).iterator();
        return objects.stream()
                .map(each -> differs(call, apiVersion, each) ? converted.next() : each)
                .toList();
    }

    default ObjectNode in(ResourceCall call, String apiVersion, ObjectNode object) {
        return in(call, apiVersion, List.of(object)).getFirst();
    }

    /** Converts to the requested version. */
    default ObjectNode asked(ResourceCall call, ObjectNode object) {
        return in(call, call.type().apiVersion(), object);
    }

    /**
     * Converts to the storage version, so that an old version can be retired once all objects are rewritten. A CRD
     * without a conversion webhook stores the requested version.
     */
    default ObjectNode stored(ResourceCall call, ObjectNode object) {
        return in(call, call.type().storedApiVersion(), object);
    }

    private static boolean differs(ResourceCall call, String apiVersion, ObjectNode object) {
        String present = Json.text(object, "apiVersion");
        return present.startsWith(call.type().group() + "/") && !present.equals(apiVersion);
    }
}
