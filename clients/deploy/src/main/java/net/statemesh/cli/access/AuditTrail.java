// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.access.AuditHistories;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.TokenAccounts;

/**
 * Who changed what in one namespace. The trail is stored in Histories of the kind {@code Audit}, which members can read
 * and cannot write. New entries go to {@code audit.current}, which is archived when it is full. Concurrent writers are
 * detected by its resourceVersion. The master removes entries after 30 days, and {@link #append} drops the oldest
 * archives beyond {@link #MAX_ENTRIES}.
 */
public record AuditTrail(ApiClient api, String namespace) {
    private static final int SEGMENT_ENTRIES = AuditHistories.MAX_ENTRIES;
    private static final int MAX_SEGMENTS = 50;

    public static final int MAX_ENTRIES = SEGMENT_ENTRIES * MAX_SEGMENTS;

    private static final String CURRENT = "current";

    /** One change. Its ID is the same if it is appended twice. */
    public record Entry(String id, Instant time, String user, String verb, String resource, String name) {
        public ObjectNode document() {
            return JsonNodeFactory.instance
                    .objectNode()
                    .put("time", time.toString())
                    .put("user", user)
                    .put("verb", verb)
                    .put("resource", resource)
                    .put("name", name);
        }

        private ObjectNode stored() {
            return JsonNodeFactory.instance
                    .objectNode()
                    .put("event", id)
                    .put("first", time.toString())
                    .put("last", time.toString())
                    .put("actor", user)
                    .put("reason", verb)
                    .put("message", resource)
                    .put("about", name);
        }

        private static Entry of(JsonNode stored) {
            return new Entry(
                    stored.path("event").asText(),
                    Instant.parse(stored.path("last").asText()),
                    stored.path("actor").asText(),
                    stored.path("reason").asText(),
                    stored.path("message").asText(),
                    stored.path("about").asText());
        }
    }

    /** Returns the entries, newest first. */
    public List<Entry> read() {
        return segments().stream()
                .flatMap(AuditTrail::entries)
                .distinct()
                .sorted(Comparator.comparing(Entry::time).reversed())
                .toList();
    }

    /** Throws {@code ClientErrors.CONFLICT} if another writer interferes. Repeating the call is safe. */
    public void append(List<Entry> added) {
        Optional<JsonNode> current = api.find(path(CURRENT));
        List<Entry> all = Stream.concat(current.stream().flatMap(AuditTrail::entries), added.stream())
                .distinct()
                .toList();
        int archived = 0;
        for (; all.size() - archived > SEGMENT_ENTRIES; archived += SEGMENT_ENTRIES) {
            archive(all.subList(archived, archived + SEGMENT_ENTRIES));
        }
        ObjectNode next = segment(CURRENT, all.subList(archived, all.size()));
        if (current.isEmpty()) {
            api.create(collection(), next);
        } else {
            next.withObject("/metadata").set("resourceVersion", current.get().at("/metadata/resourceVersion"));
            api.mergePatch(path(CURRENT), next);
        }
        if (archived > 0) {
            trim();
        }
    }

    /** The name sorts by time, and differs for different content, which two writers can produce from the same start. */
    private void archive(List<Entry> entries) {
        String name = entries.getFirst().time.toEpochMilli() + "-"
                + UUID.nameUUIDFromBytes(entries.toString().getBytes(UTF_8));
        UserObjects.create(api, collection(), segment(name, entries));
    }

    private void trim() {
        segments().stream()
                .map(segment -> segment.at("/spec/name").asText())
                .filter(name -> !name.equals(AuditHistories.BILLING))
                .sorted(Comparator.reverseOrder())
                .skip(MAX_SEGMENTS)
                .forEach(name -> UserObjects.delete(api, path(name)));
    }

    private static ObjectNode segment(String name, List<Entry> entries) {
        ObjectNode history = TokenAccounts.object(ApiGroup.API_VERSION, "History", AuditHistories.name(name));
        history.withObject("/metadata/labels").put(AuditHistories.LABEL, "true");
        ArrayNode stored = history.putObject("spec")
                .put("kind", AuditHistories.KIND)
                .put("name", name)
                .putArray("entries");
        entries.forEach(entry -> stored.add(entry.stored()));
        return history;
    }

    private static Stream<Entry> entries(JsonNode segment) {
        return segment.at("/spec/entries").valueStream().map(Entry::of);
    }

    private List<JsonNode> segments() {
        return api.list(collection() + "?labelSelector=" + ApiPaths.encode(AuditHistories.LABEL));
    }

    private String collection() {
        return "/apis/" + ApiGroup.API_VERSION + "/namespaces/" + ApiPaths.encode(namespace) + "/histories";
    }

    private String path(String segment) {
        return collection() + "/" + AuditHistories.name(segment);
    }
}
