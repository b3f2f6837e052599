// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.api.EdgeSettings;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.validation.ApplicationValidation;
import net.statemesh.api.validation.HostOwners;
import net.statemesh.cli.application.Statuses;
import net.statemesh.cli.compose.ComposeProject;
import net.statemesh.cli.compose.Finding;
import net.statemesh.cli.compose.Stack;
import net.statemesh.cli.compose.Translation;
import net.statemesh.cli.local.DiskTree;
import net.statemesh.cli.manifest.Manifests;
import net.statemesh.cli.manifest.Schema;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The files of {@code examples/} pass the checks that a deploy makes before it writes anything. */
class ExampleFilesTest {
    private static final Path EXAMPLES =
            Path.of("../../examples").toAbsolutePath().normalize();
    private static final ZoneSettings ZONE = new ZoneSettings(
            "test-1", "example.net", 443, 80, "", "", "", EdgeSettings.from(Map.of("udpPorts", "20000-20099")));

    static List<String> files() throws IOException {
        try (Stream<Path> all = Files.walk(EXAMPLES)) {
            return all.map(file -> EXAMPLES.relativize(file).toString())
                    .filter(name -> name.endsWith(".yaml") && !name.equals("regions.yaml"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    void isAccepted(String name) throws IOException {
        Path file = EXAMPLES.resolve(name);
        String text = Files.readString(file);
        if (ComposeProject.isOne(name, text)) {
            Map<String, String> shell = Map.of("IMAGE", "busybox", "DB_PASSWORD", "hush");
            ComposeProject project = ComposeProject.read(
                    new ComposeProject.Input(Map.of(name, text), file.getParent(), List.of(), shell, EXAMPLES),
                    new DiskTree());
            Stack stack = Translation.of(project, List.of(), null, ZONE, (service, data) -> service);
            assertThat(stack.findings()).noneMatch(Finding::stops);
            assertThat(stack.workloads()).hasSize(3);
            return;
        }
        assertThat(Manifests.applications(text, name)).isNotEmpty().allSatisfy(manifest -> {
            assertThat(Schema.ofApplications().check(manifest.path("spec"))).isEmpty();
            assertThat(ApplicationValidation.check(
                            manifest.at("/metadata/name").asText(), Statuses.spec(manifest), ZONE, HostOwners.UNKNOWN))
                    .isEmpty();
        });
    }
}
