// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;

/**
 * A blocking stream of Kubernetes watch events. One thread reads it, and another may close it. It does not reconnect.
 */
public final class Watch implements AutoCloseable {
    private final InputStream in;
    private @Nullable MappingIterator<JsonNode> events;

    /**
     * One watch event.
     *
     * @param type {@code ADDED}, {@code MODIFIED}, {@code DELETED}, {@code BOOKMARK} or {@code ERROR}
     */
    public record Event(String type, JsonNode object) {}

    Watch(InputStream in) {
        this.in = in;
    }

    /** Waits for the next event. Returns empty when the stream closes, which servers do periodically. */
    public Optional<Event> next() {
        try {
            MappingIterator<JsonNode> started = started();
            if (!started.hasNextValue()) {
                return Optional.empty();
            }
            JsonNode event = started.nextValue();
            return Optional.of(new Event(event.path("type").asText(), event.path("object")));
        } catch (IOException e) {
            return Optional.empty(); // The connection broke. The caller lists again.
        }
    }

    /** Creates the parser on first use, because creating it blocks until the first bytes arrive. */
    private MappingIterator<JsonNode> started() throws IOException {
        MappingIterator<JsonNode> started = events;
        if (started == null) {
            started = Json.standard().readerFor(JsonNode.class).readValues(in);
            events = started;
        }
        return started;
    }

    @Override
    public void close() {
        try {
            in.close();
        } catch (IOException e) {
            // The stream is no longer needed.
        }
    }
}
