// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Environment;
import net.statemesh.machine.Json;
import net.statemesh.machine.OperatingSystem;
import net.statemesh.machine.SystemProgram;
import org.jspecify.annotations.Nullable;

/**
 * Runs a kubeconfig's exec credential plugin, as client-go does. The plugin reads its request from an environment
 * variable and prints an {@code ExecCredential}. The credentials are neither cached nor renewed.
 *
 * @param kubeconfig the file to whose folder a relative command path refers
 * @param exec the user's {@code exec} entry
 * @param cluster the cluster entry, for plugins that set {@code provideClusterInfo}
 */
record CredentialProgram(Path kubeconfig, JsonNode exec, JsonNode cluster) {
    private static final String REQUEST = "KUBERNETES_EXEC_INFO";
    /** Long enough for the user to log in interactively. */
    private static final Duration LIMIT = Duration.ofMinutes(5);

    /** A token, or a certificate with its key. */
    record Credentials(
            @Nullable String token,
            @Nullable String certificatePem,
            @Nullable String keyPem) {}

    Credentials run() {
        boolean interactive = !exec.path("interactiveMode").asText().equals("Never")
                && Environment.ofProcess().inIsTerminal();
        ProcessBuilder builder = new ProcessBuilder(command()).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.redirectInput(
                interactive
                        ? ProcessBuilder.Redirect.INHERIT
                        : ProcessBuilder.Redirect.from(new File(OperatingSystem.isWindows() ? "NUL" : "/dev/null")));
        for (JsonNode variable : exec.path("env")) {
            builder.environment()
                    .put(variable.path("name").asText(), variable.path("value").asText());
        }
        builder.environment().put(REQUEST, request(interactive).toString());
        try {
            SystemProgram.Result ended = SystemProgram.of(builder).limit(LIMIT).run();
            if (ended.late()) {
                throw failed("it did not exit within " + LIMIT.toMinutes() + " minutes", null);
            }
            if (!ended.succeeded()) {
                throw failed("it exited with code " + ended.exitCode(), null);
            }
            return credentials(Json.standard().readTree(ended.output()).path("status"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failed("it was interrupted", e);
        } catch (IOException e) {
            throw failed(String.valueOf(e.getMessage()).lines().findFirst().orElse(""), e);
        }
    }

    private List<String> command() {
        String program = exec.path("command").asText();
        List<String> command = new ArrayList<>();
        command.add(
                program.contains("/")
                        ? kubeconfig.toAbsolutePath().resolveSibling(program).toString()
                        : program);
        exec.path("args").forEach(argument -> command.add(argument.asText()));
        return command;
    }

    private ObjectNode request(boolean interactive) {
        ObjectNode request = Json.object();
        request.put("kind", "ExecCredential").set("apiVersion", exec.path("apiVersion"));
        ObjectNode spec = request.putObject("spec").put("interactive", interactive);
        if (exec.path("provideClusterInfo").asBoolean()) {
            spec.set("cluster", cluster);
        }
        return request;
    }

    private Credentials credentials(JsonNode status) {
        Credentials given = new Credentials(
                status.path("token").asText(null),
                status.path("clientCertificateData").asText(null),
                status.path("clientKeyData").asText(null));
        if (given.token() == null && given.certificatePem() == null) {
            throw failed("it returned neither a token nor a certificate", null);
        }
        return given;
    }

    private StateMeshException failed(String why, @Nullable Throwable cause) {
        String hint = exec.path("installHint").asText("");
        return new StateMeshException(
                ClientErrors.KUBECONFIG,
                "The credential plugin '" + exec.path("command").asText() + "' of kubeconfig '" + kubeconfig
                        + "' returned no credentials.",
                List.of(why),
                hint.isBlank() ? List.of("run it yourself, or log in with it") : List.of(hint.strip()),
                cause);
    }
}
