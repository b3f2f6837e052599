// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.Host;
import net.statemesh.block.catalog.Recovery;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.identity.Subject;
import net.statemesh.storage.StorageConfig;
import net.statemesh.storage.StorageService;
import net.statemesh.storage.catalog.CatalogClient;
import net.statemesh.storage.catalog.Directory;
import net.statemesh.storage.catalog.Question;
import net.statemesh.storage.catalog.View;
import net.statemesh.storage.catalog.Voter;
import net.statemesh.storage.head.AttachedVolume;
import net.statemesh.storage.head.VolumeKey;
import net.statemesh.storage.mount.NodeMachine;
import net.statemesh.storage.wire.Credentials;
import net.statemesh.storage.wire.Transport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes, and a control machine at the fourth address that alone keeps the catalog. */
@Timeout(400)
@Tag("slow")
class TrustedVotersTest {
    private static final String CONTROL = Voter.onControlMachine("a");
    private static final byte[] DATA = "0123456789abcdef".repeat(256).getBytes(StandardCharsets.US_ASCII);

    private final String key = VolumeKey.generate();
    private volatile Directory directory;

    @Test
    void onlyTheNodeOfThePodGetsTheVolumeAndALostCatalogIsRecovered(@TempDir Path folder) throws Exception {
        try (LoopbackZone zone = new LoopbackZone(folder, 4);
                StorageService _ = startControl(zone)) {
            survey(zone, "node-1");
            zone.create("db", 1 << 20, 3, key);
            await().atMost(LoopbackZone.PATIENCE)
                    .until(() -> zone.state("db").copies().inStep().size() == 3);
            assertThat(zone.state("db").term().head()).isEqualTo(CONTROL);
            assertThat(primaryAfterAttemptBy(zone, "node-2")).isEqualTo(CONTROL);

            AttachedVolume volume = zone.attach(1, "db", key);
            LoopbackZone.write(volume, 0, DATA).join();
            assertThat(primaryAfterAttemptBy(zone, "node-2")).isNotEqualTo("node-2");

            zone.stop(3);
            found(zone, 2);
            zone.start(3);
            Map<String, VolumeState> remembered =
                    await().atMost(LoopbackZone.PATIENCE).until(() -> remembered(zone), all -> all.size() == 3);
            assertThat(survey(zone, "node-1").volumes()).isEmpty();
            zone.ask(new Question.Decide(Recovery.of(remembered).orElseThrow()));
            LoopbackZone.write(volume, DATA.length, DATA).join();

            await().atMost(LoopbackZone.PATIENCE)
                    .until(() -> remembered(zone).isEmpty()
                            && zone.state("db").copies().inStep().size() == 3);
            zone.stop(1);
            survey(zone, "node-2");
            AttachedVolume moved = zone.attach(2, "db", key);
            assertThat(LoopbackZone.read(moved, 0, DATA.length)).isEqualTo(DATA);
            assertThat(LoopbackZone.read(moved, DATA.length, DATA.length)).isEqualTo(DATA);
        }
    }

    private StorageService startControl(LoopbackZone zone) throws IOException {
        found(zone, 1);
        zone.stop(4);
        Path home = zone.folder(4);
        return new StorageService(
                new StorageConfig(
                        CONTROL,
                        zone.address(4, 10_270),
                        "",
                        home,
                        Long.MAX_VALUE,
                        home.resolve("run"),
                        home.resolve("csi"),
                        zone.credentials(new Subject(Credentials.commonName(CONTROL))),
                        directory.voters(),
                        zone.controllerAddress()),
                () -> directory,
                NodeMachine.VIRTUAL);
    }

    private void found(LoopbackZone zone, long generation) {
        List<Voter> voters = List.of(new Voter(CONTROL, zone.address(4, 10_270), zone.address(4, 10_271)));
        directory = new Directory(voters, voters, true, zone.controllerAddress(), generation);
        zone.publish(directory);
    }

    private static View survey(LoopbackZone zone, String user) throws IOException, InterruptedException {
        Map<String, Question.Standing> nodes = Stream.of("node-1", "node-2", "node-3", CONTROL)
                .collect(Collectors.toMap(
                        name -> name,
                        name -> new Question.Standing(name, name.equals(CONTROL) ? Host.Use.CLOSED : Host.Use.OPEN)));
        return zone.ask(new Question.Survey(nodes, true, Map.of("db", Set.of(user))));
    }

    private static Map<String, VolumeState> remembered(LoopbackZone zone) throws IOException, InterruptedException {
        Map<String, VolumeState> entries = new HashMap<>();
        survey(zone, "node-1")
                .reports()
                .forEach((node, report) -> report.unrecovered().values().forEach(entry -> entries.put(node, entry)));
        return entries;
    }

    private String primaryAfterAttemptBy(LoopbackZone zone, String node) throws IOException, InterruptedException {
        try (Transport transport = new Transport(zone.credentials(new Subject(Credentials.commonName(node))))) {
            return new CatalogClient(transport, directory.voters())
                    .decide(new Command.Acquire("db", zone.state("db").term().epoch(), node, 1, 1))
                    .orElseThrow()
                    .term()
                    .head();
        }
    }
}
