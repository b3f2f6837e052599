// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.util.List;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.api.files.ServicePod;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.RemoteCommand;
import net.statemesh.machine.Json;

/** Runs administrative commands in the pod of a metadata service, which reaches the bucket and has its keys. */
public record MetadataService(ProjectFileSystems fileSystems, String name) {
    /** Returns the command's JSON result. */
    public JsonNode run(List<String> arguments) {
        if (fileSystems.findReady(name).spec().showsExistingObjects()) {
            throw new StateMeshException(
                    FileSystemErrors.INVALID,
                    "'" + name + "' shows the existing objects of a bucket, and has no metadata service.");
        }
        RemoteCommand.Call call = new RemoteCommand.Call(
                fileSystems.project(), pod(), ServicePod.CONTAINER, ServicePod.command(arguments), false, false);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exitCode;
        try (RemoteCommand command = RemoteCommand.start(fileSystems.api(), call, out, err)) {
            exitCode = command.exitCode();
        }
        JsonNode result = Json.treeOrMissing(out.toByteArray());
        if (result.has("code")) {
            throw new StateMeshException(
                    new ErrorCode(result.path("code").asText(), ErrorKind.USER),
                    result.path("message").asText(),
                    texts(result.path("evidence")),
                    texts(result.path("next")));
        }
        if (!result.isObject()) {
            throw unavailable(
                    "exited with " + exitCode + " and no result",
                    err.toString(UTF_8).lines().limit(10).toList());
        }
        return result;
    }

    private String pod() {
        return fileSystems.api().list(ApiPaths.replicas(fileSystems.project(), FileSystemNames.service(name))).stream()
                .filter(pod -> pod.at("/status/phase").asText().equals("Running")
                        && !pod.path("metadata").has("deletionTimestamp"))
                .map(pod -> pod.at("/metadata/name").asText())
                .findFirst()
                .orElseThrow(() -> unavailable("is not running", List.of()));
    }

    private StateMeshException unavailable(String what, List<String> evidence) {
        return new StateMeshException(
                FileSystemErrors.UNAVAILABLE,
                "The metadata service of '" + name + "' " + what + ".",
                evidence,
                List.of("statemesh logs " + FileSystemNames.service(name)));
    }

    public static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }
}
