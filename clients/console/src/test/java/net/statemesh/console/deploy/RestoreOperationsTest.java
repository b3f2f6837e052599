// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import net.statemesh.api.vm.VmSpec;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.store.ProjectVms;
import net.statemesh.console.TestBrowser;
import net.statemesh.console.TestConsole;
import net.statemesh.machine.Json;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The plans behind the forms of databases, volumes and machines. */
class RestoreOperationsTest {
    private final TestConsole console = TestConsole.reset();
    private final ApiClient admin = console.administrator();
    private final String name = console.name("owner");
    private final TestBrowser owner = console.signedIn(name);
    private final String project = console.project(name);
    private final String base = "/api/projects/" + project + "/operations/";

    @BeforeEach
    void createDatabase() {
        admin.mergePatch(
                ApiPaths.project(project),
                Json.treeOrMissing("{\"spec\": {\"quota\": {\"memory\": \"2Gi\", \"storage\": \"20Gi\"}}}"));
        run("create-database", "{'name': 'shop', 'engine': 'postgres', 'size': '2Gi'}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            create-database  | {'name': 'shop', 'engine': 'redis'}                       | already has a database named 'shop'
            create-database  | {'name': 'big', 'engine': 'redis', 'size': '50Gi'}        | storage: the request needs 50Gi more
            create-database  | {'name': 'small', 'engine': 'redis', 'memory': '1Mi'}     | The memory is '1Mi'
            resize-database  | {'name': 'shop', 'memory': '8Gi'}                         | memory: the request needs 7680Mi more
            restore-database | {'name': 'copy', 'source': 'shop', 'time': '2999-01-01T10:00+02:00'} | in the future
            restore-backup   | {'name': 'old', 'url': 'https://s3.example/b', 'at': 'noon'} | The backup is 'noon'
            restore-backup   | {'name': 'old', 'url': 'https://s3.example/b'}            | no credentials
            create-machine   | {'name': 'vm', 'image': 'tiny', 'memory': '1Mi'}          | Memory is '1Mi'
            create-machine   | {'name': 'vm', 'image': 'not an image'}                   | The image is 'not an image'
            create-machine   | {'name': 'vm', 'image': 'ubuntu'}                         | The image is 'ubuntu'
            create-machine   | {'name': 'vm', 'image': 'tiny', 'memory': '4Gi'}          | does not fit into the quota
            """)
    void invalidInputFailsInThePlan(String operation, String input, String message) {
        assertThat(owner.post(base + operation + "/plan", Map.of("input", json(input)))
                        .text())
                .contains(message)
                .doesNotContain("digest");
    }

    @Test
    void machineGetsTheDefaultsOfItsImage() {
        run("create-machine", "{'name': 'vm', 'image': 'tiny', 'disk': '512Mi', 'port': 80, 'sshKeys': []}");

        VmSpec spec = new ProjectVms(admin, project).find("vm").spec();
        assertThat(spec.memory()).hasToString("256Mi");
        assertThat(spec.disks().getFirst().size()).hasToString("512Mi");
    }

    private void run(String operation, String input) {
        String digest = owner.post(base + operation + "/plan", Map.of("input", json(input)))
                .expect(200)
                .at("/digest");
        assertThat(owner.post(base + operation + "/run", Map.of("input", json(input), "digest", digest))
                        .text())
                .contains("\"type\":\"result\"");
    }

    private static JsonNode json(String text) {
        return Json.treeOrMissing(text.replace('\'', '"'));
    }
}
