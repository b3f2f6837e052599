// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import net.statemesh.api.Annotations;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;

/** Reads the logs of an application's replicas. Calls block, and run their consumer on the calling thread. */
public final class Logs {
    private final ApiClient api;
    private final String project;

    /**
     * One log line.
     *
     * @param at {@link Instant#MIN} if it has no timestamp
     * @param time the timestamp as the node wrote it, in RFC 3339
     * @param source the replica, and the container if there are several
     */
    public record Line(Instant at, String time, String source, String text) {
        static Line withoutTime(String source, String text) {
            return new Line(Instant.MIN, "", source, text);
        }
    }

    /**
     * One container of one replica.
     *
     * @param running whether it is running and its pod is not terminating
     */
    public record Source(String pod, String container, boolean only, int restarts, boolean running) {
        /** Returns a name that is stable across restarts. */
        public String label() {
            return only ? pod : pod + "/" + container;
        }
    }

    public Logs(ApiClient api, String project) {
        this.api = api;
        this.project = project;
    }

    /** Returns the containers of all replicas, including exited ones, sorted by name. Draining replicas come last. */
    public List<Source> sources(String application) {
        List<Source> sources = new ArrayList<>();
        Set<String> draining = new HashSet<>();
        for (JsonNode pod : api.list(ApiPaths.replicas(project, application))) {
            if (pod.at("/metadata/annotations").has(Annotations.DRAINING_SINCE)) {
                draining.add(pod.at("/metadata/name").asText());
            }
            JsonNode containers = pod.at("/spec/containers");
            for (JsonNode container : containers) {
                String name = container.path("name").asText();
                JsonNode status = status(pod, name);
                sources.add(new Source(
                        pod.at("/metadata/name").asText(),
                        name,
                        containers.size() == 1,
                        status.path("restartCount").asInt(),
                        status.path("state").has("running")
                                && !pod.path("metadata").has("deletionTimestamp")));
            }
        }
        sources.sort(Comparator.comparing((Source source) -> draining.contains(source.pod()))
                .thenComparing(Source::pod)
                .thenComparing(Source::container));
        return sources;
    }

    /**
     * Returns the last lines of {@code replica} or, if that is empty, of the first replica that has any. Falls back to
     * the log from before a restart. An API error is returned as a line.
     */
    public List<String> last(String application, String replica, int lines) {
        try {
            for (Source source : sources(application)) {
                if (!replica.isEmpty() && !replica.equals(source.pod())) {
                    continue;
                }
                List<String> text = read(source, "&tailLines=" + lines).stream()
                        .map(Line::text)
                        .toList();
                if (text.isEmpty() && source.restarts() > 0) {
                    text = read(source, "&previous=true&tailLines=" + lines).stream()
                            .map(Line::text)
                            .toList();
                }
                if (!text.isEmpty()) {
                    return text;
                }
            }
            return List.of();
        } catch (StateMeshException e) {
            return List.of("(logs are not available: " + e.sentence() + ")");
        }
    }

    public List<Line> read(Source source, String query) {
        List<Line> lines = new ArrayList<>();
        follow(source, query, lines::add);
        return lines;
    }

    /**
     * Passes on each line as it arrives, until the stream closes. A stream that breaks adds a last line instead of
     * throwing.
     */
    public void follow(Source source, String query, Consumer<Line> to) {
        String path = ApiPaths.pod(project, source.pod()) + "/log?timestamps=true&container="
                + ApiPaths.encode(source.container()) + query;
        try (InputStream log = api.stream(path)) {
            LogStream.lines(log, line -> to.accept(parse(source.label(), line)));
        } catch (IOException e) {
            to.accept(Line.withoutTime(source.label(), "(cut off: " + e.getMessage() + ")"));
        }
    }

    public static Line parse(String source, String line) {
        int space = line.indexOf(' ');
        if (space > 0 && line.charAt(0) >= '0' && line.charAt(0) <= '9' && line.indexOf('T') == 10) {
            String time = line.substring(0, space);
            try {
                return new Line(Instant.parse(time), time, source, line.substring(space + 1));
            } catch (DateTimeParseException e) {
                return Line.withoutTime(source, line);
            }
        }
        return Line.withoutTime(source, line);
    }

    private static JsonNode status(JsonNode pod, String container) {
        for (JsonNode status : pod.at("/status/containerStatuses")) {
            if (status.path("name").asText().equals(container)) {
                return status;
            }
        }
        return MissingNode.getInstance();
    }
}
