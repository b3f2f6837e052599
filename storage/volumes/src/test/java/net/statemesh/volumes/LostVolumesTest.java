// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.block.catalog.Catalog;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.storage.catalog.NodeReport;
import net.statemesh.storage.catalog.View;
import net.statemesh.storage.cluster.LoopbackZone;
import net.statemesh.storage.head.AttachedVolume;
import net.statemesh.volumes.backup.Bucket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The controller stops while the test puts the API back to an earlier state, as a restore does. */
@Tag("slow")
class LostVolumesTest extends VolumeFixture {
    private Callable<VolumeController> starter;
    private VolumeController running;

    @Override
    VolumeController controller(VolumesConfig config, Bucket.Opener buckets, Clock clock) throws IOException {
        starter = () -> super.controller(config, buckets, clock);
        running = super.controller(config, buckets, clock);
        return running;
    }

    @AfterAll
    void stopController() {
        running.close();
    }

    @Test
    void newerVolumesReturnToTheirOwnersAndNeverExpire() throws Exception {
        List<Secret> backup = eventually().until(this::secrets, all -> !all.isEmpty());
        daysAhead.addAndGet(31);
        eventually().until(() -> secrets().size() == 2);
        createProject("alice");
        String id = filled(claim("diary", "1Mi"));
        String witness = bind(claim("witness", "1Mi"));

        running.close();
        client.persistentVolumeClaims().delete();
        client.persistentVolumes().delete();
        client.resources(Volume.class).delete();
        client.resources(Project.class).delete();
        secrets().stream()
                .filter(secret -> !backup.contains(secret)
                        && !secret.getMetadata().getName().equals(witness))
                .forEach(secret -> client.resource(secret).delete());
        createProject("eve");
        running = starter.call();

        // The witness has kept its key, so it is an ordinary orphan.
        eventually()
                .until(() -> daysAhead.addAndGet(8) > 0
                        && secrets().stream()
                                .noneMatch(
                                        secret -> secret.getMetadata().getName().equals(witness)));
        assertThat(volume(id).get()).isNull();

        client.resources(Project.class).delete();
        createProject("alice");
        daysAhead.addAndGet(1);
        VolumeStatus returned = awaitStatus(id, status -> status.snapshots().size() == 1);
        assertThat(returned.claim()).isEqualTo("diary");
        daysAhead.addAndGet(8);
        awaitStatus(id, status -> !status.deletedAt().equals(returned.deletedAt()));

        bind(claim("diary", "1Mi").editSpec().withVolumeName(id).endSpec());
        try (AttachedVolume volume = attach(id)) {
            assertThat(LoopbackZone.read(volume, 0, content.length)).isEqualTo(content);
        }
    }

    @Test
    void entryOfALostCatalogNeedsAMajorityOfItsNodes() {
        Catalog lost = new Catalog(List.of());
        lost.apply(new Command.Create("v", MIB, 3, false, "check", false, "sealed"), 1);
        VolumeState entry = lost.apply(new Command.Place("v", 1, List.of("a", "b", "c"), List.of()), 1)
                .orElseThrow();

        assertThat(remembered(entry, Set.of(), "a", "b"))
                .extracting(VolumeState::sealedKey)
                .containsExactly("sealed");
        assertThat(remembered(entry, Set.of(), "a", "stranger")).isEmpty();
        assertThat(remembered(entry, Set.of("v"), "a", "b")).isEmpty();
    }

    private static Stream<VolumeState> remembered(VolumeState entry, Set<String> known, String... nodes) {
        NodeReport report = new NodeReport(
                "", 0, 0, Map.of(), Set.of(), Map.of(), Map.of(), false, Map.of(), Map.of(entry.id(), entry), Map.of());
        Map<String, NodeReport> reports = Stream.of(nodes).collect(Collectors.toMap(node -> node, _ -> report));
        return LostVolumes.rememberedOnly(
                new View(1, List.of(), Map.of(), List.of(), List.of(), reports), known, Map::of);
    }

    private List<Secret> secrets() {
        return client.secrets().inNamespace(VolumeNames.KEY_NAMESPACE).list().getItems();
    }

    private void createProject(String owner) {
        Project project = new Project();
        project.setMetadata(new ObjectMetaBuilder().withName("default").build());
        project.setSpec(ProjectSpec.ownedBy(owner));
        client.resource(project).create();
    }
}
