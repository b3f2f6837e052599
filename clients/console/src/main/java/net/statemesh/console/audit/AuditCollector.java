// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.api.Hostnames;
import net.statemesh.api.Labels;
import net.statemesh.api.SystemNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.access.AuditTrail;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.console.http.Json;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.AtomicFile;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows one API server's audit log. It saves its position after the trails are written, so a crash or an outage loses
 * no entry while its log file exists.
 */
public final class AuditCollector {
    private static final Logger LOG = LoggerFactory.getLogger(AuditCollector.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final AuditLogReader reader;
    private final Path positionFile;
    private final Supplier<ApiClient> api;
    private AuditLogReader.@Nullable Position position;

    public AuditCollector(Path log, Path positionFile, Supplier<ApiClient> api) {
        this.reader = new AuditLogReader(log);
        this.positionFile = positionFile;
        this.api = api;
    }

    public Daemon start() {
        return Daemon.start("audit-trail", Set.of(IOException.class, StateMeshException.class), () -> {
            collect();
            return INTERVAL;
        });
    }

    public void collect() throws IOException {
        AuditLogReader.Position from = position == null ? savedPosition() : position;
        AuditLogReader.Batch batch = reader.read(from);
        List<AuditEvent> events =
                batch.lines().stream().flatMap(line -> parse(line).stream()).toList();
        Map<String, Optional<Instant>> projects = new HashMap<>();
        Map<String, List<AuditTrail.Entry>> trails = new LinkedHashMap<>();
        for (AuditEvent event : events) {
            AuditTrail.Entry entry = event.entry();
            String project =
                    entry.resource().equals("projects") && event.namespace().isEmpty()
                            ? entry.name()
                            : event.namespace();
            // An earlier project of the same name may have had another owner.
            boolean inProject = Hostnames.isDnsLabel(project)
                    && projects.computeIfAbsent(project, this::activeSince)
                            .filter(since -> !entry.time().isBefore(since))
                            .isPresent();
            if (inProject) {
                trails.computeIfAbsent(project, _ -> new ArrayList<>()).add(entry);
            }
            if (!inProject || event.namespace().isEmpty()) {
                trails.computeIfAbsent(SystemNames.NAMESPACE, _ -> new ArrayList<>())
                        .add(qualified(event));
            }
        }
        trails.forEach((namespace, entries) -> new AuditTrail(api.get(), namespace).append(entries));
        if (!events.isEmpty() || batch.next().inode() != from.inode()) {
            AtomicFile.write(
                    positionFile,
                    ("1 " + batch.next().inode() + " " + batch.next().offset() + "\n").getBytes(UTF_8),
                    AtomicFile.OWNER_ONLY);
        }
        position = batch.next();
    }

    private Optional<Instant> activeSince(String project) {
        return api.get()
                .find("/api/v1/namespaces/" + project)
                .map(namespace -> namespace.path("metadata"))
                .filter(metadata ->
                        metadata.path("labels").path(Labels.PROJECT).asText().equals(project)
                                && !metadata.has("deletionTimestamp"))
                .map(metadata ->
                        Instant.parse(metadata.path("creationTimestamp").asText()));
    }

    private static AuditTrail.Entry qualified(AuditEvent event) {
        AuditTrail.Entry entry = event.entry();
        String name = event.namespace().isEmpty() ? entry.name() : event.namespace() + "/" + entry.name();
        return new AuditTrail.Entry(entry.id(), entry.time(), entry.user(), entry.verb(), entry.resource(), name);
    }

    private static Optional<AuditEvent> parse(String line) {
        try {
            return AuditEvent.of(Json.MAPPER.readTree(line));
        } catch (IOException | DateTimeParseException _) {
            LOG.warn("event=audit-line-skipped chars={}", line.length());
            return Optional.empty();
        }
    }

    /** Without a readable position, the current file is copied again, and readers drop the repeated entries. */
    private AuditLogReader.Position savedPosition() throws IOException {
        String text = Files.exists(positionFile) ? new String(Files.readAllBytes(positionFile), UTF_8) : "";
        Matcher saved = Pattern.compile("1 (\\d{1,18}) (\\d{1,18})\n").matcher(text);
        return saved.matches()
                ? new AuditLogReader.Position(Long.parseLong(saved.group(1)), Long.parseLong(saved.group(2)))
                : AuditLogReader.Position.NONE;
    }
}
