// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.api.SystemNames;
import net.statemesh.cli.access.AuditTrail;
import net.statemesh.console.TestConsole;
import net.statemesh.console.http.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditCollectorTest {
    private static final String ADA = "system:serviceaccount:statemesh-users:ada";

    private final TestConsole console = TestConsole.reset();
    private final String project = console.project("ada");

    @TempDir
    private Path folder;

    @Test
    void trailHasOnlyTheSuccessfulChangesOfPeopleInThisProject() throws IOException {
        ObjectNode exec = event("terminal").put("verb", "get").put("stage", "ResponseStarted");
        exec.withObject("/objectRef").put("resource", "pods").put("subresource", "exec");
        exec.withObject("/responseStatus").put("code", 101);
        ObjectNode refused = event("refused");
        refused.withObject("/responseStatus").put("code", 403);
        ObjectNode applied = event("applied");
        applied.withObject("/responseStatus").put("code", 201);
        ObjectNode ofMaster = event("of-the-master");
        ofMaster.withObject("/user").put("username", "statemesh:master");
        ObjectNode elsewhere = event("elsewhere");
        elsewhere.withObject("/objectRef").put("namespace", "kube-system");

        write(
                event("red\u001b[31m"),
                exec,
                refused,
                applied,
                ofMaster,
                elsewhere,
                event("read").put("verb", "get"),
                event("dry").put("requestURI", "/?dryRun=All"),
                event("disguised").put("requestURI", "/?x=dryRun=All"),
                event("of-an-earlier-project").put("requestReceivedTimestamp", "2020-01-01T00:00:00Z"),
                "{not json");
        collector().collect();

        assertThat(trail(project))
                .containsExactlyInAnyOrder(
                        "ada patch secrets red?[31m",
                        "ada exec pods terminal",
                        "ada create secrets applied",
                        "ada patch secrets disguised");
        assertThat(trail(SystemNames.NAMESPACE)).contains("ada patch secrets kube-system/elsewhere");
    }

    @Test
    void restartsRotationAndALostPositionNeitherDropNorRepeatEntries() throws IOException {
        write(IntStream.range(0, 150).mapToObj(i -> event("a" + i)).toArray());
        collector().collect();
        write(event("before-rotation"));
        Files.move(folder.resolve("audit.log"), folder.resolve("audit-1.log"));
        write(event("after-rotation"));
        for (int i = 0; i < 3; i++) {
            collector().collect();
        }
        Files.writeString(folder.resolve("position"), "2 of a later version");
        collector().collect();

        assertThat(trail(project)).hasSize(152).doesNotHaveDuplicates().startsWith("ada patch secrets after-rotation");
    }

    @Test
    void positionOfVersion1IsRead() throws IOException {
        write(event("copied"));
        Path log = folder.resolve("audit.log");
        Files.writeString(
                folder.resolve("position"), "1 " + Files.getAttribute(log, "unix:ino") + " " + Files.size(log) + "\n");
        write(event("new"));

        collector().collect();

        assertThat(trail(project)).containsExactly("ada patch secrets new");
    }

    private ObjectNode event(String name) {
        ObjectNode event = Json.object()
                .put("auditID", UUID.randomUUID().toString())
                .put("stage", "ResponseComplete")
                .put("verb", "patch")
                .put("requestReceivedTimestamp", Instant.now().toString());
        event.putObject("user").put("username", ADA);
        event.putObject("objectRef")
                .put("resource", "secrets")
                .put("namespace", project)
                .put("name", name);
        event.putObject("responseStatus").put("code", 200);
        return event;
    }

    private void write(Object... lines) throws IOException {
        Files.write(
                folder.resolve("audit.log"),
                Stream.of(lines).map(Object::toString).toList(),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    private AuditCollector collector() {
        return new AuditCollector(folder.resolve("audit.log"), folder.resolve("position"), console.zone()::own);
    }

    private List<String> trail(String namespace) {
        return new AuditTrail(console.administrator(), namespace)
                .read().stream()
                        .map(entry -> String.join(" ", entry.user(), entry.verb(), entry.resource(), entry.name()))
                        .toList();
    }
}
