// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.RuntimeVersions;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Word;
import net.statemesh.join.client.EnrollmentClient;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.grant.NodeTerms;
import net.statemesh.join.protocol.Allocatable;
import net.statemesh.join.protocol.InvitationToken;
import net.statemesh.join.protocol.Messages;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RuntimeAdmissionTest {
    private static final Map<String, String> OLD = new RuntimeVersions("1.1.5", "2.3.4").byProgram();

    private final InvitationToken token = InvitationToken.random();

    @TempDir
    Path root;

    @Test
    void zoneWithTheSettingRefusesOnlyNewNodesWithAVulnerableRuntime() throws Exception {
        try (TestZone zone = new TestZone(root)) {
            for (String name : List.of("node-1", "node-2")) {
                zone.nodes.invite(
                        name, NodeTerms.of(token, Instant.now().plusSeconds(3600), "", Map.of(), Allocatable.LARGEST));
            }
            ConfigMap settings = new ZoneSettings("prod", "example.test", 443, 80, "").toConfigMap();
            zone.administrator.resource(settings).delete();
            assertThatThrownBy(() -> enroll(zone, 1, OLD))
                    .isInstanceOfSatisfying(
                            StateMeshException.class,
                            e -> assertThat(e.evidence().toString()).contains("settings are missing"));

            zone.administrator.resource(settings).create();
            assertThat(enroll(zone, 1, OLD)).isEqualTo("node-1");

            settings.getData().put(ZoneSettings.REFUSE_VULNERABLE_RUNTIMES, "true");
            zone.administrator
                    .resource(ZoneSettings.from(settings).toConfigMap())
                    .update();

            assertThat(enroll(zone, 1, OLD)).isEqualTo("node-1");
            assertThatThrownBy(() -> enroll(zone, 2, OLD))
                    .hasMessageContaining("runc 1.1.5 has known container escapes");
            assertThatThrownBy(() -> enroll(zone, 2, Map.of())).hasMessageContaining("unknown");
            assertThat(zone.administrator.nodes().withName("node-2").get()).isNull();
            assertThat(enroll(zone, 2, new RuntimeVersions("1.4.3", "2.3.4").byProgram()))
                    .isEqualTo("node-2");
        }
    }

    private String enroll(TestZone zone, int number, Map<String, String> runtime) throws IOException {
        String name = "node-" + number;
        Messages.Enroll request = new Messages.Enroll(
                name,
                token,
                new NodeFolder(root.resolve(name)).certificateRequest(),
                Base64.getEncoder().encodeToString(new Word(number, 7, 7, 7).toBytes()),
                new Allocatable(2000, 4L << 30),
                runtime);
        return new EnrollmentClient(zone.servers, zone.authority.certificate(), zone.now::get)
                .enroll(request, SigningKey.of(Word.of(number)))
                .grant()
                .name();
    }
}
