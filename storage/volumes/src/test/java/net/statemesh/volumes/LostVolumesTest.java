// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.api.volume.VolumeStatus;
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
