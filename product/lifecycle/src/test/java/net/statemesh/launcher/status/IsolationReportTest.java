// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.ZoneRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IsolationReportTest {
    private static final List<Node> NODES =
            List.of(node("node-1", "True", "loaded"), node("node-2", "False", "no libbpf"));

    @Test
    void warningNamesTheNodeTheCauseAndItsOnlyProject() {
        assertThat(IsolationReport.warnings(NODES, false))
                .containsExactly(
                        "node-2 does not enforce network policies (no libbpf). It runs only pods of project default, and other projects cannot connect to default.");
    }

    @Test
    void optInDoesNotSilenceTheWarning() {
        assertThat(IsolationReport.warnings(NODES, true))
                .singleElement()
                .asString()
                .contains("node-2", "NOT isolated");
    }

    @Test
    void zoneFileOfAnEarlierVersionRequiresIsolationAndTheOptInIsKept(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("zone.json"), """
                {"name": "local-1", "domain": "statemesh.localhost", "httpsPort": 8443, "httpPort": 8080, "apiPort": 6440,
                 "network": 64, "registry": "10.64.0.1:5000", "nodes": [], "operators": ["local"]}""");
        ZoneRecord old = JsonFile.read(file, ZoneRecord.class).orElseThrow();
        assertThat(old.allowUnisolated()).isFalse();
        JsonFile.write(file, old.withAllowUnisolated(true).withApiPort(6441));
        assertThat(JsonFile.read(file, ZoneRecord.class).orElseThrow().allowUnisolated())
                .isTrue();
    }

    private static Node node(String name, String status, String message) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewStatus()
                .addNewCondition()
                .withType("NetworkPolicyEnforced")
                .withStatus(status)
                .withMessage(message)
                .endCondition()
                .endStatus()
                .build();
    }
}
