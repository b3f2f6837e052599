// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.operation.DeployListener;
import org.junit.jupiter.api.Test;

class MountProgressTest implements DeployListener {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final List<String> lines = new ArrayList<>();
    private final JsonNode application;

    MountProgressTest() throws IOException {
        application = JSON.readTree("""
            {"spec": {"shared": [{"name": "uploads", "path": "/data"}]},
             "status": {"replicaStatuses": [{"name": "web-1", "state": "Pending", "reason": "VolumeNotMounted", "message": "the node is busy"}]}}
            """);
    }

    @Test
    void eachStepOfAFileSystemIsShownOnce() {
        ObjectNode fileSystem = JSON.createObjectNode();
        MountProgress progress = new MountProgress(_ -> Optional.of(fileSystem), this);

        progress.show(application);
        fileSystem.putObject("status").put("phase", "Pending").put("message", "The image is being prepared.");
        progress.show(application);
        progress.show(application);
        fileSystem.putObject("status").put("phase", "Ready");
        progress.show(application);

        assertThat(lines)
                .containsExactly(
                        "waiting for the file system uploads: It is being created.",
                        "waiting for the file system uploads: The image is being prepared.",
                        "waiting for a mount: the node is busy");
    }

    @Test
    void waitEndsWhenAFileSystemCannotStart() {
        ObjectNode fileSystem = JSON.createObjectNode();
        fileSystem.putObject("metadata").put("generation", 2);
        ObjectNode status =
                fileSystem.putObject("status").put("phase", "Failed").put("observedGeneration", 1);
        MountProgress progress = new MountProgress(_ -> Optional.of(fileSystem), this);

        progress.show(application);
        status.put("observedGeneration", 2).put("reason", "SecretMissing");
        progress.show(application);
        status.put("reason", "Invalid").put("bucket", "bucket/files-uploads");
        progress.show(application);
        status.remove("bucket");

        assertThatThrownBy(() -> progress.show(application)).hasMessageContaining("'uploads' has failed");
    }

    @Test
    void outdatedCauseOfAReplicaIsNotShown() {
        application.withObject("/status/replicaStatuses/0").put("message", "the file system 'uploads' is not ready");
        ObjectNode fileSystem = JSON.createObjectNode();
        fileSystem.putObject("status").put("phase", "Ready");

        new MountProgress(_ -> Optional.of(fileSystem), this).show(application);

        assertThat(lines).isEmpty();
    }

    @Test
    void callerWhoMayNotReadFileSystemsSeesTheReplicasCause() {
        new MountProgress(
                        _ -> {
                            throw new StateMeshException(ClientErrors.FORBIDDEN, "Forbidden.", List.of(), List.of());
                        },
                        this)
                .show(application);

        assertThat(lines).containsExactly("waiting for a mount: the node is busy");
    }

    @Override
    public void progress(String line) {
        lines.add(line.strip());
    }

    @Override
    public void done(String line) {}
}
