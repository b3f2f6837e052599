// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.statemesh.cli.application.ImageSource;
import net.statemesh.cli.build.BuildRequest;
import net.statemesh.cli.build.BuiltImage;
import net.statemesh.cli.build.SourceBuilder;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.deploy.DeployOptions;
import net.statemesh.cli.deploy.Deployer;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.console.TestConsole;
import net.statemesh.console.http.Json;
import org.junit.jupiter.api.Test;

/** Deploys the console's requests with a fake builder, because the zone has no nodes. */
class GitDeployTest {
    private static final String GIT = "https://git.example/shop.git#main:web";

    private final TestConsole console = TestConsole.reset();
    private final String project = console.project(console.name("owner"));
    private final List<BuildRequest> builds = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    @Test
    void sourceFollowsTheImageAndHasNoSecret() {
        deploy(Map.of("git", GIT.replace("//", "//ada:hunter2@"), "buildEnv", Map.of("API_URL", "hunter2")));
        ImageSource first = new ImageSource("shop:1", GIT, "commit-1", List.of("API_URL"), List.of(3000));
        assertThat(ImageSource.of(application())).contains(first);
        assertThat(application().toString()).doesNotContain("hunter2");

        deploy(Map.of("git", GIT, "buildEnv", Map.of("API_URL", "")));
        deploy(Map.of("env", Map.of("A", "1")));
        assertThat(ImageSource.of(application()).map(ImageSource::commit)).contains("commit-2");

        deploy(Map.of("image", "nginx:1"));
        assertThat(ImageSource.of(application())).isEmpty();
        deploy(Map.of("image", "shop:1"));
        assertThat(ImageSource.of(application())).contains(first);
    }

    @Test
    void buildReceivesItsVariablesAndMissingOnesAreNamed() {
        deploy(Map.of(
                "git", GIT,
                "env", Map.of("API_URL", "a", "THEME", "b", "VITE_NAME", "c", "MODE", "d"),
                "buildEnv", Map.of("THEME", "dark", "TOKEN", "t")));

        assertThat(builds.getFirst().settings().arguments()).isEqualTo(Map.of("THEME", "dark", "TOKEN", "t"));
        assertThat(warnings).hasSize(2).allMatch(line -> line.contains("it is not a build variable"));
        assertThat(warnings.toString()).contains("! API_URL ", "! VITE_NAME ");

        assertThatThrownBy(() -> deploy(Map.of("git", GIT, "buildEnv", Map.of("THEME", "dark"))))
                .hasMessageContaining("built with TOKEN");
        assertThat(builds).hasSize(1);
        deploy(Map.of("git", GIT, "buildEnv", Map.of("THEME", "dark", "TOKEN", "")));
        assertThat(ImageSource.of(application()).orElseThrow().buildVariables()).containsExactly("THEME");
    }

    private JsonNode application() {
        return console.administrator().get(ApiPaths.application(project, "shop"));
    }

    private void deploy(Map<String, Object> fields) {
        ObjectNode body = Json.MAPPER.valueToTree(fields);
        DeployListener listener = new DeployListener() {
            @Override
            public void progress(String line) {
                if (line.startsWith("  ! ")) {
                    warnings.add(line);
                }
            }

            @Override
            public void done(String line) {}
        };
        new Deployer(console.administrator(), project, new FakeBuilder(), Optional.empty(), listener)
                .deploy(DeployBody.parse(body.put("name", "shop").put("replicas", 0))
                        .request(console.administrator(), project)
                        .with(new DeployOptions(false, false, DeployOptions.DEFAULT.timeout(), Set.of())));
    }

    private final class FakeBuilder implements SourceBuilder {
        @Override
        public BuiltImage preview(BuildRequest request, DeployListener listener) {
            throw new AssertionError("a deploy builds");
        }

        @Override
        public BuiltImage build(BuildRequest request, DeployListener listener) {
            builds.add(request);
            ObjectNode plan = Json.object().put("dockerfile", "FROM a\narg THEME=light \\\n  API_URL\n");
            return new BuiltImage(
                            "shop:" + builds.size(),
                            List.of(3000),
                            List.of(),
                            new BuiltImage.Detected(plan, 0, "", false))
                    .withCommit("commit-" + builds.size());
        }
    }
}
