// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.console;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.UUID;
import java.util.stream.Stream;
import net.statemesh.console.audit.AuditEvent;
import net.statemesh.kube.embedded.authn.User;
import net.statemesh.kube.embedded.authz.Attributes;
import net.statemesh.kube.embedded.authz.Audit;
import net.statemesh.machine.AtomicFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the changes that people make through the embedded API server as Kubernetes audit events, with the file names that upstream uses. */
public final class EmbeddedAuditLog implements Audit {
    static final String FILE = "audit.log";

    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedAuditLog.class);
    private static final long MAX_FILE_BYTES = 10 << 20;
    private static final int MAX_OLD_FILES = 5;

    private final Path folder;
    private final InstantSource clock;

    public EmbeddedAuditLog(Path folder, InstantSource clock) {
        this.folder = folder;
        this.clock = clock;
    }

    @Override
    public void decided(User user, Attributes wanted, boolean allowed) {}

    @Override
    public boolean follows(User user, Attributes wanted) {
        return AuditEvent.isAudited(wanted.verb(), wanted.group(), wanted.resource(), wanted.subresource())
                && AuditEvent.isAudited(user.name());
    }

    /** The query is left out, because that of an exec contains the command. */
    @Override
    public synchronized void performed(User user, Attributes done, boolean dryRun) {
        boolean isStream = AuditEvent.isStream(done.subresource());
        ObjectNode event = JsonNodeFactory.instance
                .objectNode()
                .put("apiVersion", "audit.k8s.io/v1")
                .put("kind", "Event")
                .put("level", "Metadata")
                .put("auditID", UUID.randomUUID().toString())
                .put("stage", isStream ? "ResponseStarted" : "ResponseComplete")
                .put("requestURI", dryRun ? "?dryRun=All" : "")
                .put(
                        "requestReceivedTimestamp",
                        clock.instant().truncatedTo(ChronoUnit.MICROS).toString())
                .put("verb", done.verb());
        event.putObject("user").put("username", user.name());
        event.putObject("objectRef")
                .put("apiGroup", done.group())
                .put("resource", done.resource())
                .put("subresource", done.subresource())
                .put("namespace", done.namespace())
                .put("name", done.name());
        event.putObject("responseStatus").put("code", isStream ? 101 : 200);
        try {
            append(event + "\n");
        } catch (IOException e) {
            LOG.error("event=audit-log-not-written entry={}", event, e);
        }
    }

    private void append(String line) throws IOException {
        Path log = folder.resolve(FILE);
        if (Files.exists(log) && Files.size(log) >= MAX_FILE_BYTES) {
            rotate(log);
        }
        if (Files.notExists(log)) {
            Files.createFile(log, PosixFilePermissions.asFileAttribute(AtomicFile.OWNER_ONLY));
        }
        Files.writeString(log, line, StandardOpenOption.APPEND);
    }

    private void rotate(Path log) throws IOException {
        Files.move(log, folder.resolve("audit-" + clock.millis() + ".log"));
        try (Stream<Path> files = Files.list(folder)) {
            for (Path old : files.filter(file -> file.getFileName().toString().matches("audit-\\d+\\.log"))
                    .sorted(Comparator.reverseOrder())
                    .skip(MAX_OLD_FILES)
                    .toList()) {
                Files.delete(old);
            }
        }
    }
}
