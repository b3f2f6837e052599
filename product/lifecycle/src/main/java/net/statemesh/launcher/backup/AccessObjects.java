// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The objects of one API store that give access or that use it.
 *
 * @param origin the UID of the zone's namespace, which a store shares with its backups but not with a new, empty store
 * @param objects by their namespace and name
 */
record AccessObjects(String origin, Map<AccessKind, SortedMap<String, ObjectNode>> objects) {
    /** An API store in which no controller acts. Every write can be repeated. */
    interface Store {
        String origin() throws IOException;

        List<ObjectNode> list(AccessKind kind) throws IOException;

        /** Replaces the object, or creates it if it has no UID. */
        void put(AccessKind kind, ObjectNode object) throws IOException;

        /** Removes the object in spite of its finalizers. */
        void delete(AccessKind kind, ObjectNode object) throws IOException;
    }

    static AccessObjects in(Store store) throws IOException {
        Map<AccessKind, SortedMap<String, ObjectNode>> objects = new EnumMap<>(AccessKind.class);
        for (AccessKind kind : AccessKind.values()) {
            SortedMap<String, ObjectNode> byKey = new TreeMap<>();
            store.list(kind).stream().filter(kind::includes).forEach(object -> byKey.put(key(object), object));
            objects.put(kind, byKey);
        }
        return new AccessObjects(store.origin(), objects);
    }

    Collection<ObjectNode> all(AccessKind kind) {
        return byKey(kind).values();
    }

    Collection<ObjectNode> inProject(AccessKind kind, String project) {
        return byKey(kind)
                .subMap(project + "/", project + "/" + Character.MAX_VALUE)
                .values();
    }

    Optional<ObjectNode> named(AccessKind kind, String namespace, String name) {
        return Optional.ofNullable(byKey(kind).get(namespace + "/" + name));
    }

    private SortedMap<String, ObjectNode> byKey(AccessKind kind) {
        return objects.getOrDefault(kind, Collections.emptySortedMap());
    }

    /** Returns the object of the same name, unless it is being deleted. */
    Optional<ObjectNode> namesake(AccessKind kind, JsonNode other) {
        return named(kind, namespace(other), name(other)).filter(object -> !isDeleted(object));
    }

    /** Returns the same object, and not a later one of its name. */
    Optional<ObjectNode> same(AccessKind kind, JsonNode other) {
        return namesake(kind, other).filter(object -> uid(object).equals(uid(other)));
    }

    static String key(JsonNode object) {
        return namespace(object) + "/" + name(object);
    }

    static String namespace(JsonNode object) {
        return object.at("/metadata/namespace").asText();
    }

    static String name(JsonNode object) {
        return object.at("/metadata/name").asText();
    }

    static String uid(JsonNode object) {
        return object.at("/metadata/uid").asText();
    }

    static boolean isDeleted(JsonNode object) {
        return object.path("metadata").hasNonNull("deletionTimestamp");
    }
}
