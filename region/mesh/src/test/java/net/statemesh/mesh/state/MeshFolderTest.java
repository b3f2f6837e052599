// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.AtomicFile;
import net.statemesh.mesh.lab.Grants;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.Membership;
import net.statemesh.mesh.membership.SigningKey;
import net.statemesh.mesh.membership.WireGuardKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MeshFolderTest {
    @TempDir
    Path path;

    @Test
    void formatOneOpens() throws IOException {
        // Alice's key pair from RFC 7748, 6.1.
        Files.writeString(path.resolve("keys.json"), """
                {"format":1,"content":{"keys":["dwdtCnMYpX08FsFyUbJmRd9ML4frwJkqsXf7pR25LCo="],"createdEpochSeconds":0}}""");
        Files.writeString(path.resolve("membership.json"), """
                {"format":1,"content":{"version":7,"revoked":["old"],"grants":[{"id":"id-1","name":"a","identityKey":"",
                "wireGuardKey":"hSDwCYkwp1R0i33ctD73Wg2/Og0mOBr066SpjqqbTmo=","address":"10.32.0.1",
                "podRange":"10.33.1.0/24","role":"NODE","endpoint":null}]}}""");
        MeshFolder folder = new MeshFolder(path);
        assertThat(folder.membership())
                .isEqualTo(new Membership(7, List.of(Grants.node("a", 1, folder.ensureKey())), Set.of("old")));
        assertThat(folder.keyring().dueForRotation(Instant.EPOCH.plus(Duration.ofDays(29))))
                .isFalse();
        assertThat(folder.keyring().dueForRotation(Instant.EPOCH.plus(Duration.ofDays(30))))
                .isTrue();
    }

    @Test
    void keyIsPrivateAndGeneratedOnce() throws IOException {
        WireGuardKey key = new MeshFolder(path).ensureKey();
        assertThat(new MeshFolder(path).ensureKey()).isEqualTo(key);
        assertThat(Files.getPosixFilePermissions(path.resolve("keys.json"))).isEqualTo(AtomicFile.OWNER_ONLY);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "[]",
                "hidden",
                "{\"format\":1}",
                "{\"format\":2,\"content\":{}}",
                "{\"format\":1,\"content\":{\"keys\":[\"hidden\"]}}"
            })
    void unusableKeyFileIsNeitherQuotedNorReplaced(String text) throws IOException {
        Path file = Files.writeString(path.resolve("keys.json"), text);
        assertThatThrownBy(new MeshFolder(path)::ensureKey)
                .isInstanceOf(StateMeshException.class)
                .hasMessageContaining(file.toString())
                .hasMessageNotContaining("hidden");
        assertThat(file).hasContent(text);
    }

    @Test
    void onlyAnotherZoneDiscardsTheMembership() throws IOException {
        MeshFolder folder = new MeshFolder(path);
        MeshConfig config = Grants.config(
                Grants.node(1), SigningKey.generate().zoneKey(), List.of(Endpoint.parse("[2001:db8::1]:21820")));
        folder.configure(config);
        folder.save(new Membership(9, List.of(), Set.of()));
        folder.configure(config);
        assertThat(folder.config()).isEqualTo(config);
        assertThat(folder.membership().version()).isEqualTo(9);
        folder.configure(Grants.config(Grants.node(1), SigningKey.generate().zoneKey(), List.of()));
        assertThat(folder.membership()).isEqualTo(Membership.EMPTY);
    }
}
