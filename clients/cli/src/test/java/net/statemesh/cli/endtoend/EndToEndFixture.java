// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.cli.Commands;
import net.statemesh.cli.Environment;
import net.statemesh.cli.ZoneContext;
import net.statemesh.cli.application.Statuses;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.Kubeconfig;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** A real API server and master with nodes that run nothing, and command lines against them. */
abstract class EndToEndFixture {
    @TempDir
    static Path folder;

    @TempDir
    Path home;

    static RunningZone zone;

    record Run(int code, String out, String err) {}

    @BeforeAll
    static void start() throws Exception {
        zone = new RunningZone(folder);
    }

    @AfterAll
    static void stop() {
        zone.close();
    }

    final void deploy(String name, String image) {
        Run run = run("apps", "deploy", name, "--image", image);
        assertThat(run.code()).as(run.err()).isZero();
    }

    final Run succeed(String... arguments) {
        Run run = run(arguments);
        assertThat(run.code()).as(run.err()).isZero();
        return run;
    }

    /** Writes a manifest or a compose file, and returns its path. */
    final String file(String text) throws IOException {
        return Files.writeString(home.resolve("deployed.yaml"), text).toString();
    }

    /** The administrator's client. */
    static ApiClient api() {
        return new ApiClient(Kubeconfig.read(zone.folder().resolve("kubeconfig")));
    }

    /** The stored spec of an application of the default project. */
    static ApplicationSpec stored(String application) {
        try (ApiClient api = api()) {
            return Statuses.spec(api.get(ApiPaths.application("default", application)));
        }
    }

    final Run run(String... arguments) {
        if (!Files.exists(ZoneContext.fileIn(home))) {
            ZoneContext.useZone(home, zone.folder());
        }
        return run(Map.of(), home, arguments);
    }

    static Run run(Map<String, String> variables, Path home, String... arguments) {
        return run(variables, home, new byte[0], arguments);
    }

    static Run run(Map<String, String> variables, Path home, byte[] input, String... arguments) {
        return run(variables, home, input, false, arguments);
    }

    static Run run(Map<String, String> variables, Path home, byte[] input, boolean inTerminal, String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Environment environment = new Environment(
                variables,
                home,
                new ByteArrayInputStream(input),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                inTerminal,
                false,
                false);
        int code = Commands.run(environment, List.of(), arguments);
        return new Run(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }
}
