// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import net.statemesh.identity.Subject;
import net.statemesh.storage.catalog.CatalogClient;
import net.statemesh.storage.catalog.Directory;
import net.statemesh.storage.catalog.Question;
import net.statemesh.storage.catalog.Voter;
import net.statemesh.storage.wire.Credentials;
import net.statemesh.storage.wire.Endpoint;
import net.statemesh.storage.wire.Json;
import net.statemesh.storage.wire.Transport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Every connection of this test comes from 127.0.0.1, which stands for the mesh address of the certificate's holder. */
@Timeout(400)
class RevokedNodeTest {
    private static final String HERE = "127.0.0.1";

    @Test
    void certificateCountsOnlyAtTheAddressOfTheCurrentGrant(@TempDir Path folder) throws Exception {
        try (LoopbackZone zone = new LoopbackZone(folder, 3);
                Transport holder = new Transport(zone.credentials(new Subject(Credentials.commonName("old"))))) {
            Endpoint service = new Endpoint("node-1", zone.address(1, 10_270));
            Directory ofEarlierRelease = Directory.ofFounders(zone.voters(), zone.controllerAddress());
            assertThat(responds(holder, service)).isTrue();

            zone.publish(ofEarlierRelease.withNodeAddresses(Map.of("old", HERE)));
            assertThat(responds(holder, service)).isTrue();
            zone.publish(ofEarlierRelease.withNodeAddresses(Map.of("other", HERE)));
            assertThat(responds(holder, service)).as("after the revocation").isFalse();
            zone.publish(ofEarlierRelease.withNodeAddresses(Map.of("other", HERE, "old", "127.0.0.2")));
            assertThat(responds(holder, service))
                    .as("after the name was reused")
                    .isFalse();

            try (Transport client = new Transport(
                    zone.credentials(new Subject(Credentials.CONTROLLER)),
                    ofEarlierRelease.withNodeAddresses(Map.of())::admits)) {
                assertThat(responds(client, service)).as("a revoked server").isFalse();
            }
            for (String trusted :
                    List.of(Credentials.CONTROLLER, Credentials.commonName(Voter.onControlMachine("a")))) {
                try (Transport client = new Transport(zone.credentials(new Subject(trusted)))) {
                    assertThat(responds(client, service)).as(trusted).isTrue();
                }
            }
        }
    }

    private static boolean responds(Transport from, Endpoint to) throws Exception {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        from.connect(
                        from.loop(),
                        to,
                        CatalogClient.TOPIC,
                        (_, _) -> result.complete(true),
                        () -> result.complete(false))
                .send(1, out -> out.writeBytes(Json.bytes(new Question.LookUp("db"))));
        return result.get();
    }
}
