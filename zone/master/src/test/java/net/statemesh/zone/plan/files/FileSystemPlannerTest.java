// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.files;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.statemesh.api.Labels;
import net.statemesh.api.Reason;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ApplicationStatus;
import net.statemesh.api.files.FileSystem;
import net.statemesh.api.files.FileSystemSpec;
import net.statemesh.api.files.FileSystemStatus;
import net.statemesh.api.files.FileSystemStatus.Phase;
import net.statemesh.api.files.ServicePod;
import net.statemesh.zone.image.ServiceImages;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FileSystemPlannerTest {
    private static final FileSystemSpec.OwnBucket OWN =
            new FileSystemSpec.OwnBucket("https://s3.example/b/f", "eu-1", false, false);
    private static final Map<String, String> KEYS = Map.of(
            "passphrase", "\uFEFFopen sesame\r\n", "AWS_ACCESS_KEY_ID", "id\n", "AWS_SECRET_ACCESS_KEY", "secret");
    private static final ZoneBucket READY =
            new ZoneBucket.Ready("http://10.0.0.9:9000/files-media", "us-east-1", "zone-id", "zone-secret");

    private final FileSystem fileSystem = new FileSystem();
    private final List<Pod> pods = new ArrayList<>();
    private ServiceImages.State image = new ServiceImages.Ready("files@1");
    private @Nullable Map<String, String> keys;
    private ZoneBucket bucket = new ZoneBucket.Missing();
    private @Nullable MountSecret secret;
    private @Nullable Application application;

    FileSystemPlannerTest() {
        fileSystem.setMetadata(new ObjectMetaBuilder()
                .withNamespace("shop")
                .withName("media")
                .withUid("u")
                .withGeneration(1L)
                .build());
        fileSystem.setSpec(FileSystemSpec.DEFAULT);
    }

    @Test
    void zoneFileSystemGetsAPassphraseABucketAndAService() {
        assertThat(settle().message()).contains("The bucket 'files-media' is not ready");
        assertThat(keys).containsKey("passphrase");

        bucket = READY;
        assertThat(settle().phase()).isEqualTo(Phase.PENDING);
        assertThat(secret.entries()).containsEntry("service", "files-media.shop.svc.cluster.local:7420");
        assertThat(secret.entries().get("access.json")).contains("zone-secret", "http://10.0.0.9:9000/files-media");
        assertThat(application.getSpec().toString()).doesNotContain("zone-secret", "generated");

        assertThat(serve()).isEqualTo(new FileSystemStatus(Phase.READY, null, null, 1L, "bucket/files-media"));
    }

    @Test
    void keysFromFilesLoseTheirByteOrderMarkAndLineEnd() {
        useOwnBucket(OWN);
        settle();

        assertThat(secret.entries().get("access.json"))
                .contains("\"passphrase\":\"open sesame\"", "\"accessKey\":\"id\"");
        assertThat(bucket).isEqualTo(new ZoneBucket.Missing());
    }

    @Test
    void ownBucketNeverGetsAGeneratedPassphrase() {
        useOwnBucket(OWN);
        keys = null;

        assertThat(settle().message())
                .isEqualTo("The Secret 'files.media' must have AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, passphrase.");
        assertThat(application).isNull();
    }

    @Test
    void deletedPassphraseAndBucketAreNotReplacedWithNewOnes() {
        settle();
        bucket = READY;
        serve();
        MountSecret working = secret;
        keys = null;
        bucket = new ZoneBucket.Missing();

        assertThat(settle().phase()).isEqualTo(Phase.READY);
        assertThat(secret).isSameAs(working);

        secret = null;
        assertThat(settle().reason()).isEqualTo(Reason.SECRET_MISSING);
        assertThat(keys).isNull();
        assertThat(bucket).isEqualTo(new ZoneBucket.Missing());
    }

    @Test
    void bucketOfTheOwnerIsNotTakenOver() {
        keys = KEYS;
        bucket = new ZoneBucket.Foreign();

        assertThat(settle().message()).contains("already has a bucket named 'files-media'");
        assertThat(secret).isNull();
    }

    @Test
    void bucketCannotChangeOnceItHoldsData() {
        useOwnBucket(OWN);
        serve();
        useOwnBucket(new FileSystemSpec.OwnBucket("https://s3.example/other", "eu-1", false, false));

        assertThat(settle().message()).contains("spec.bucket.url", "the accepted value is https://s3.example/b/f");
        assertThat(secret.entries().get("access.json")).doesNotContain("/other");
    }

    @Test
    void rejectionIsReportedUntilANewKeyRestartsTheService() {
        useOwnBucket(OWN);
        settle();
        observe("Deploying");
        exitWith(ServicePod.EXIT_BUCKET_UNUSABLE, "The key is unknown.\n");
        assertThat(settle())
                .isEqualTo(new FileSystemStatus(Phase.FAILED, Reason.BUCKET_REJECTED, "The key is unknown.", 1L, null));

        keys = Map.of("passphrase", "p", "AWS_ACCESS_KEY_ID", "new", "AWS_SECRET_ACCESS_KEY", "new");
        settle();
        observe("Deploying");
        assertThat(settle().phase()).isEqualTo(Phase.PENDING);
    }

    @Test
    void unreachableZoneBucketIsWaitedForButAWrongPassphraseFails() {
        settle();
        bucket = READY;
        settle();
        observe("Deploying");

        exitWith(ServicePod.EXIT_BUCKET_UNUSABLE, "Connection refused.");
        assertThat(settle()).isEqualTo(new FileSystemStatus(Phase.PENDING, null, "Connection refused.", 1L, null));

        exitWith(ServicePod.EXIT_REJECTED, "The passphrase is wrong.");
        assertThat(settle().phase()).isEqualTo(Phase.FAILED);
    }

    @Test
    void existingObjectsNeedAPodOnlyUntilTheBucketIsChecked() {
        useOwnBucket(new FileSystemSpec.OwnBucket("https://s3.example/b", "eu-1", false, true));
        keys = Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "secret");

        assertThat(settle().phase()).isEqualTo(Phase.PENDING);
        assertThat(application.getSpec().volumes()).isEmpty();
        assertThat(secret.entries()).doesNotContainKey("service");
        assertThat(serve().phase()).isEqualTo(Phase.READY);
        assertThat(application.getSpec().stopped()).isTrue();
    }

    @Test
    void serviceKeepsItsImageWhileTheZoneHasNone() {
        useOwnBucket(OWN);
        serve();
        image = new ServiceImages.Failed("no PostgreSQL");

        assertThat(settle().phase()).isEqualTo(Phase.READY);
        assertThat(application.getSpec().containers().getFirst().image()).isEqualTo("files@1");
    }

    @Test
    void urlWithCredentialsIsRefusedWithoutRepeatingThem() {
        useOwnBucket(new FileSystemSpec.OwnBucket("https://id:hunter2@s3.example/b", "eu-1", false, false));

        assertThat(settle().message()).contains("spec.bucket.url").doesNotContain("hunter2");
    }

    @Test
    void statusNamesEachStepOfTheFirstStart() {
        useOwnBucket(new FileSystemSpec.OwnBucket("https://s3.example/b/f", "us-east-1", false, false));
        assertThat(settle().message()).contains("mount the metadata volume and pull the image");

        pods.add(new PodBuilder()
                .withNewMetadata()
                .endMetadata()
                .withNewStatus()
                .withPhase("Running")
                .endStatus()
                .build());
        assertThat(settle().message()).contains("starting its database");

        application.setStatus(new ObjectMapper()
                .convertValue(
                        Map.of(
                                "observedGeneration",
                                1,
                                "conditions",
                                List.of(Map.of(
                                        "type",
                                        "Serving",
                                        "status",
                                        "False",
                                        "reason",
                                        "VolumeNotMounted",
                                        "message",
                                        "0 of 1 replicas are ready; no space"))),
                        ApplicationStatus.class));
        assertThat(settle().message()).isEqualTo("The metadata volume is not mounted yet: no space");
    }

    private void exitWith(int code, String message) {
        pods.clear();
        pods.add(new PodBuilder()
                .withNewMetadata()
                .addToLabels(Labels.REVISION, "r1")
                .endMetadata()
                .withNewStatus()
                .addNewContainerStatus()
                .withNewLastState()
                .withNewTerminated()
                .withExitCode(code)
                .withMessage(message)
                .endTerminated()
                .endLastState()
                .endContainerStatus()
                .endStatus()
                .build());
    }

    private void useOwnBucket(FileSystemSpec.OwnBucket own) {
        fileSystem.setSpec(new FileSystemSpec(null, null, own, false, null));
        keys = KEYS;
    }

    private FileSystemStatus serve() {
        settle();
        observe("Serving");
        return settle();
    }

    private void observe(String phase) {
        long generation = application.getMetadata().getGeneration();
        application.setStatus(new ObjectMapper()
                .convertValue(
                        Map.of("phase", phase, "observedGeneration", generation, "revision", "r" + generation),
                        ApplicationStatus.class));
    }

    /** Carries out the steps as the controller does, until one reports a status. */
    private FileSystemStatus settle() {
        for (int steps = 0; steps < 10; steps++) {
            switch (new FileSystemPlanner(fileSystem, image, keys, bucket, secret, application, pods).next()) {
                case FileSystemStep.GeneratePassphrase() -> keys = Map.of("passphrase", "generated");
                case FileSystemStep.CreateBucket() -> bucket = new ZoneBucket.NotReady("");
                case FileSystemStep.WriteMountSecret(Map<String, String> entries) ->
                    secret = new MountSecret(entries, "v" + entries.hashCode());
                case FileSystemStep.Apply(ApplicationSpec spec) -> apply(spec);
                case FileSystemStep.Report(FileSystemStatus status) -> {
                    fileSystem.setStatus(status);
                    return status;
                }
            }
        }
        throw new AssertionError("the planner does not settle");
    }

    private void apply(ApplicationSpec spec) {
        if (application == null) {
            application = new Application();
            application.setMetadata(new ObjectMetaBuilder()
                    .withNamespace("shop")
                    .withGeneration(0L)
                    .build());
            application.addOwnerReference(fileSystem);
        }
        application.setSpec(spec);
        application.getMetadata().setGeneration(application.getMetadata().getGeneration() + 1);
    }
}
