// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import net.statemesh.api.application.Application;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.files.FileSystem;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeSpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What commands say when a Secret is missing, a bucket is in use or public, or a deleted volume or bucket has the name. */
class StorageRefusalsTest extends EndToEndFixture {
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
    void aReplicaWithAVolumeIsNotStoppedForOneThatLacksASecret() throws IOException {
        Path file = Files.writeString(home.resolve("password.txt"), "secret");
        client.resourceList("""
                        ---
                        {apiVersion: v1, kind: PersistentVolume, metadata: {name: data},
                         spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, storageClassName: '',
                          claimRef: {namespace: default, name: data}, csi: {driver: example.com, volumeHandle: a}}}
                        ---
                        {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
                         spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}},
                          storageClassName: '', volumeName: data}}
                        """).create();
        client.persistentVolumeClaims()
                .withName("data")
                .subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\": {\"phase\": \"Bound\"}}");
        ok("deploy db --image db:1 --timeout 40s --volume data:/data --secret " + file + ":PASSWORD");
        Application before = client.resources(Application.class).withName("db").require();
        String secret = before.getSpec().containers().getFirst().env().stream()
                .filter(variable -> variable.name().equals("PASSWORD"))
                .findFirst()
                .orElseThrow()
                .secret()
                .name();
        client.secrets().withName(secret).delete();

        assertThat(refused("restart db --no-wait")).contains("SM-ROLLOUT-006", secret);
        assertThat(refused("deploy db --image db:2 --no-wait")).contains("SM-ROLLOUT-006", secret);
        assertThat(client.resources(Application.class).withName("db").require().getSpec())
                .isEqualTo(before.getSpec());
        ok("deploy db --image db:2 --no-wait --secret " + file + ":PASSWORD");
    }

    @Test
    void aRestoreNamesTheOtherDeletedVolumesOfTheName() {
        deletedVolume("pvc-first", "2026-12-01T00:00:00Z");
        deletedVolume("pvc-second", "2026-12-02T00:00:00Z");

        assertThat(ok("volumes restore pvc-second --no-wait"))
                .contains("restoring notes from pvc-second, deleted at 2026-12-02T00:00:00Z")
                .contains("not restored: pvc-first, deleted at 2026-12-01T00:00:00Z");
        assertThat(refused("volumes restore notes"))
                .contains("statemesh volumes restore pvc-first")
                .doesNotContain("another name");
    }

    @Test
    void aBucketThatIsBeingDeletedKeepsItsName() {
        client.resource("""
                        ---
                        {apiVersion: statemesh.net/v1alpha1, kind: Bucket,
                         metadata: {name: site, finalizers: [example.com/held]}, spec: {}}
                        """).create();
        client.resources(Bucket.class).withName("site").delete();

        assertThat(refused("buckets create site")).contains("is being deleted");
    }

    @Test
    void aFileSystemKeepsItsBucketItsKeyAndItsFolder() {
        createBucket("shelf");
        reportStatus("shelf", "{\"bucketName\": \"shelf\"}");
        String url = "http://statemesh-objects:9000/shelf/media";
        client.resource("""
                ---
                {apiVersion: statemesh.net/v1alpha1, kind: FileSystem, metadata: {name: media}, spec: {bucket: {url: '%s'}}}
                """.formatted(url)).create();
        Bucket before = bucket("shelf");

        awaitRefusedDeletion("shelf", "filesystem/media");
        assertThat(refused("buckets keys shelf --rotate default --no-wait"))
                .contains("The file system 'media' stores its data with the key 'default'");
        assertThat(runWithKeys("files rebuild drill --no-wait --bucket " + url).err())
                .contains("in use by the file system 'media'");

        assertThat(run("buckets", "info", "shelf").out()).containsPattern("(?i)used by +filesystem/media");
        assertThat(bucket("shelf").isMarkedForDeletion()).isFalse();
        assertThat(bucket("shelf").getSpec()).isEqualTo(before.getSpec());
        assertThat(client.resources(FileSystem.class).withName("drill").get()).isNull();
    }

    @Test
    void aDeploymentKeepsTheBucketWhoseSecretItReads() {
        createBucket("charts");
        reportStatus("charts", "{\"bucketName\": \"charts\"}");
        client.resource("""
                ---
                {apiVersion: apps/v1, kind: Deployment, metadata: {name: chart},
                 spec: {replicas: 0, selector: {matchLabels: {app: chart}},
                        template: {metadata: {labels: {app: chart}},
                                   spec: {containers: [{name: a, image: a, envFrom: [{secretRef: {name: bucket.charts.default}}]}]}}}}
                """).create();

        awaitRefusedDeletion("charts", "deployment/chart");
        assertThat(run("buckets", "info", "charts").out()).containsPattern("(?i)used by +deployment/chart");
    }

    @Test
    void aBucketThatAPolicyOpensIsNotShownAsPrivate() {
        createBucket("scans");
        assertThat(run("buckets", "info", "scans").out()).contains("private");

        reportStatus("scans", "{\"allowsAnonymous\": true}");

        assertThat(run("buckets", "info", "scans").out())
                .contains("public (policy or ACL)")
                .doesNotContain("private");
        assertThat(run("buckets", "list").out()).containsPattern("scans .*public \\(policy or ACL\\)");
    }

    @Test
    void aFileSystemReachesABucketOfItsProjectWithoutThePublicEndpoint() {
        createBucket("albums");
        reportStatus("albums", "{\"bucketName\": \"albums\", \"endpoint\": \"https://s3.example\"}");

        Run run = runWithKeys("files create album --no-wait --bucket https://s3.example/albums/a");

        assertThat(run.code()).as(run.err()).isZero();
        FileSystem created =
                client.resources(FileSystem.class).withName("album").require();
        assertThat(created.getSpec().bucket().url()).isEqualTo("http://statemesh-objects:9000/albums/a");
    }

    /** Without {@code --yes}, the command deletes nothing while the master is still recording the user. */
    private void awaitRefusedDeletion(String bucket, String user) {
        await().untilAsserted(() -> assertThat(refused("buckets delete " + bucket + " --force"))
                .contains("SM-POLICY-001: The bucket '" + bucket + "' is in use by " + user + "."));
    }

    private void createBucket(String name) {
        ok("buckets create " + name + " --no-wait");
        await().atMost(Duration.ofMinutes(1)).until(() -> bucket(name).state().backend() != null);
    }

    /** No object server runs in this zone, so the master keeps the fields that it would learn from one. */
    private void reportStatus(String bucket, String status) {
        client.resources(Bucket.class)
                .withName(bucket)
                .subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\": " + status + "}");
    }

    private Bucket bucket(String name) {
        return client.resources(Bucket.class).withName(name).require();
    }

    private Run runWithKeys(String line) {
        Map<String, String> keys = Map.of(
                "AWS_ACCESS_KEY_ID", "id",
                "AWS_SECRET_ACCESS_KEY", "secret",
                "STATEMESH_FILES_PASSPHRASE", "seven green herons");
        return run(keys, home, line.split(" ", -1));
    }

    private void deletedVolume(String id, String time) {
        Volume volume = new Volume();
        volume.setMetadata(new ObjectMetaBuilder().withName(id).build());
        volume.setSpec(new VolumeSpec(List.of(), null, false));
        client.resource(volume).create();
        client.resources(Volume.class)
                .withName(id)
                .subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), """
                        {"status": {"claim": "notes", "sizeBytes": 1073741824, "deletedAt": "%s"}}
                        """.formatted(time));
    }

    private String ok(String line) {
        Run run = run(line.split(" ", -1));
        assertThat(run.code()).as(run.err()).isZero();
        return run.err();
    }

    private String refused(String line) {
        Run run = run(line.split(" ", -1));
        assertThat(run.code()).as(run.err()).isOne();
        return run.err();
    }
}
