// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.database.Database;
import net.statemesh.api.deleted.DeletedStore;
import net.statemesh.api.deleted.DeletedStoreStatus;
import net.statemesh.api.deleted.StoreKind;
import net.statemesh.api.run.Run;
import net.statemesh.api.volume.VolumeNames;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The commands of {@code deleted} against a real master. No storage runs, so the stores have no parts. */
class DeletedCommandsTest extends EndToEndFixture {
    private KubernetesClient client;

    @BeforeEach
    void connect() {
        Config config =
                Config.fromKubeconfig(zone.folder().resolve("kubeconfig").toFile());
        config.setClientKeyAlgo("EC");
        config.setNamespace("default");
        client = new KubernetesClientBuilder().withConfig(config).build();
    }

    @AfterEach
    void closeClient() {
        client.close();
    }

    @Test
    void oneOfTwoNamesakesIsRestoredAndTheOtherPurged() {
        deletedDatabase("database-cache-1", "1Gi");
        deletedDatabase("database-cache-2", "3Gi");
        assertThat(run("deleted", "list").out())
                .containsPattern("default +database +cache .* 2999-01-08T00:00:00Z +database-cache-2");
        assertThat(run("deleted", "restore", "cache").err())
                .contains("SM-DELETED-002", "database-cache-1", "database-cache-2");
        assertThat(run("deleted", "restore", "bucket/cache").err()).contains("SM-DELETED-001");

        Run restore = run("deleted", "restore", "database-cache-2", "--no-wait");

        assertThat(restore.code()).as(restore.err()).isZero();
        await().until(() -> !run("deleted", "list").out().contains("database-cache-2"));
        assertThat(client.resources(Database.class)
                        .withName("cache")
                        .require()
                        .getSpec()
                        .size())
                .hasToString("3Gi");
        assertThat(run("deleted", "restore", "database/cache").err()).contains("SM-DELETED-003", "never overwrites");
        assertThat(run("deleted", "purge", "cache").err()).contains("--yes");
        assertThat(run("deleted", "purge", "cache", "--yes").code()).isZero();
        await().untilAsserted(() ->
                assertThat(run("deleted", "list", "-o", "name").out()).doesNotContain("cache"));
    }

    @Test
    void anAdministratorFindsAndPurgesTheVolumeOfADeletedProject() {
        client.resource("""
                ---
                {apiVersion: v1, kind: PersistentVolume,
                 metadata: {name: pvc-left, annotations: {statemesh.net/orphaned-at: '2027-01-01T00:00:00Z'}},
                 spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, persistentVolumeReclaimPolicy: Retain,
                  claimRef: {namespace: gone, name: db-shop}, csi: {driver: block.statemesh.net, volumeHandle: pvc-left}}}
                """).create();

        assertThat(run("deleted", "list", "--project", "gone").out()).doesNotContain("pvc-left");
        assertThat(run("deleted", "list", "--all-projects").out())
                .containsPattern("gone \\(deleted\\) +volume +db-shop .* 2027-01-08T00:00:00Z +pvc-left");
        assertThat(run("deleted", "purge", "pvc-left", "--all-projects", "--yes")
                        .code())
                .isZero();
        assertThat(client.persistentVolumes()
                        .withName("pvc-left")
                        .require()
                        .getMetadata()
                        .getAnnotations())
                .containsKey(VolumeNames.PURGE);
    }

    private void deletedDatabase(String id, String size) {
        DeletedStore store = new DeletedStore();
        store.setMetadata(ObjectMetadata.named(id));
        DeletedStore created = client.resource(store).create();
        String resource = """
                {"metadata": {"namespace": "default", "name": "cache"}, "spec": {"engine": "redis", "size": "%s"}, "status": {}}
                """.formatted(size);
        created.setStatus(new DeletedStoreStatus(
                StoreKind.DATABASE,
                "cache",
                DeletedStoreStatus.Phase.DELETED,
                null,
                "2999-01-01T00:00:00Z",
                "2999-01-08T00:00:00Z",
                resource,
                null,
                null));
        client.resource(created).updateStatus();
    }
}
