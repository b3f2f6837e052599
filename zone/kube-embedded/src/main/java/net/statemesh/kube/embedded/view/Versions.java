// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.view;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.request.ResourceCall;

/** Brings custom objects into other versions of their kind. May block; what it is given is never changed. */
@FunctionalInterface
public interface Versions {
    /** For versions that differ in nothing but their names. */
    Versions RENAMING = (_, apiVersion, objects) -> objects.stream()
            .map(each -> each.deepCopy().put("apiVersion", apiVersion))
            .toList();

    /** In the same order. None of them is in that version yet. */
    List<ObjectNode> convert(ResourceCall call, String apiVersion, List<ObjectNode> objects);

    /** Those that are in that version already, or of no custom kind, are the same objects. */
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

    /** In the version that the call is about. */
    default ObjectNode asked(ResourceCall call, ObjectNode object) {
        return in(call, call.type().apiVersion(), object);
    }

    /** As it is to be stored: a version that a webhook converts may be given up once all objects were written again. */
    default ObjectNode stored(ResourceCall call, ObjectNode object) {
        return in(call, call.type().storedApiVersion(), object);
    }

    private static boolean differs(ResourceCall call, String apiVersion, ObjectNode object) {
        String present = Json.text(object, "apiVersion");
        return present.startsWith(call.type().group() + "/") && !present.equals(apiVersion);
    }
}
