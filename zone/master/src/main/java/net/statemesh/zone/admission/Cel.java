// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.admission;

import java.util.Collection;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.statemesh.api.SystemNames;

/** Fragments of the Common Expression Language that several policies use. */
final class Cel {
    static final String IS_MASTER = "('" + SystemNames.MASTERS_GROUP
            + "' in request.userInfo.groups || request.userInfo.username == 'system:serviceaccount:"
            + SystemNames.NAMESPACE + ":statemesh-master')";

    /** The zone's components, and the controllers of Kubernetes such as the garbage collector. */
    static final String IS_COMPONENT = "request.userInfo.username.matches("
            + "'^(statemesh:|system:(node:|kube-|serviceaccount:(kube-system|statemesh-system):))')";

    static final String IS_NODE = "'system:nodes' in request.userInfo.groups";

    private Cel() {}

    static String string(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }

    static String list(Collection<String> texts) {
        return texts.stream().map(Cel::string).collect(Collectors.joining(", ", "[", "]"));
    }

    /** Returns the value of a label, or an empty string if the object or the label is absent. */
    static String label(String object, String key) {
        return metadata(object, "labels", key);
    }

    /** Returns the value of an annotation, or an empty string if the object or the annotation is absent. */
    static String annotation(String object, String key) {
        return metadata(object, "annotations", key);
    }

    /** Whether an update gives an annotation a new value. */
    static String isRenewed(String key) {
        return "(!(%s in ['', %s]))".formatted(annotation("object", key), annotation("oldObject", key));
    }

    private static String metadata(String object, String map, String key) {
        return "(%1$s == null ? '' : %1$s.metadata.?%2$s[?%3$s].orValue(''))".formatted(object, map, string(key));
    }

    /** Returns the keys that an update adds to, changes in or removes from a map, such as {@code metadata.?labels}. */
    static String changedKeys(String map) {
        return """
                (object.%1$s.orValue({}).filter(k, object.%1$s[?k] != oldObject.%1$s[?k])
                  + oldObject.%1$s.orValue({}).filter(k, !object.%1$s[?k].hasValue()))""".formatted(map);
    }

    /** Returns a list in the spec of an object, which is empty if the object or the list is absent. */
    static String specList(String object, String field) {
        return "(%1$s == null ? [] : %1$s.?spec.?%2$s.orValue([]))".formatted(object, field);
    }

    static String containers(String podSpec) {
        return "%1$s.containers + %1$s.?initContainers.orValue([])".formatted(podSpec);
    }

    /** Turns {@code a ${b} c} into {@code 'a ' + string(b) + ' c'}. An expression must not contain a closing brace. */
    static String interpolated(String message) {
        String[] parts = message.split("\\$\\{|}", -1);
        return IntStream.range(0, parts.length)
                .mapToObj(i -> i % 2 == 0 ? string(parts[i]) : "string(" + parts[i] + ")")
                .collect(Collectors.joining(" + "));
    }
}
