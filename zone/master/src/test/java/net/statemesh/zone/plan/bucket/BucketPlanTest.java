// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.api.Quantities;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.Egress;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.bucket.BucketSpec;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.zone.plan.application.AccessBlueprint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BucketPlanTest {
    private static final long GIB = 1L << 30;

    @ParameterizedTest
    @CsvSource(textBlock = """
            # deleted, deleteObjects, state, bytes, objects, treatment
            false, true,  Active,     0, 0, SERVE
            false, true,  Undeclared, 9, 1, SERVE
            true,  false, Active,     9, 1, SERVE
            true,  false, Active,     0, 1, SERVE
            true,  false, Active,     9, 0, SERVE
            true,  false, Active,     0, 0, CLOSE
            true,  false, Undeclared, 9, 1, SERVE
            true,  false, Undeclared, 0, 0, KEEP
            true,  false, Locked,     9, 1, SERVE
            true,  false, Deleting,   9, 1, CLOSE
            true,  true,  Active,     9, 1, CLOSE
            true,  true,  Locked,     9, 1, KEEP
            """)
    void aBucketWithDataIsDeletedOnlyOnRequestAndClosedFirst(
            boolean deleted, boolean deleteObjects, String state, long bytes, long objects, Treatment expected) {
        ServerReport report = new ServerReport(
                1, GIB, GIB, 0, List.of(new ServerReport.StoredBucket("photos", state, bytes, objects)));

        assertThat(Treatment.of(bucket(deleted, deleteObjects), report)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # on the volume                                | deleted | chosen
            photos2:Active                                 | other   | photos
            photos:Undeclared                              | other   | photos
            photos:Undeclared                              | photos  | photos[.][0-9a-f]{8}
            photos:Undeclared photos.0a0a0a0a:Undeclared   | other   | photos.0a0a0a0a
            photos:Active photos.0a0a0a0a:Undeclared       | other   | photos
            photos:Undeclared photos.0a0a0a0a:Deleting     | other   | photos
            """)
    void aNewBucketTakesOverRestoredDataButNeverThatOfADeletedBucket(String stored, String deleted, String chosen) {
        ServerReport report = new ServerReport(
                1,
                GIB,
                GIB,
                0,
                Stream.of(stored.split(" "))
                        .map(each ->
                                new ServerReport.StoredBucket(each.split(":", -1)[0], each.split(":", -1)[1], 9, 1))
                        .toList());
        Bucket bucket = bucket(false, false);
        bucket.getMetadata().setUid("new");

        assertThat(report.dataIdFor(bucket, Set.of(deleted))).matches(chosen);
    }

    @Test
    void theDataOfABucketFromAnEarlierReleaseHasItsName() {
        Bucket stored = new KubernetesSerialization()
                .unmarshal("metadata: {name: photos}\nstatus: {backend: Zone, bucketName: photos}", Bucket.class);

        assertThat(stored.dataId()).isEqualTo("photos");
    }

    @Test
    void dataWithoutABucketIsNeverErased() {
        ServerReport report = new ServerReport(
                4, GIB, GIB, 0, List.of(new ServerReport.StoredBucket("restored", "Undeclared", 9, 1)));

        assertThat(Treatment.of(bucket(true, true), report)).isEqualTo(Treatment.RELEASE);
        assertThat(ServerDeclaration.of("host", List.of(bucket(true, true)), List.of(), List.of(), report)
                        .deleted())
                .isEmpty();
    }

    @Test
    @Tag("property")
    void oneResizeEndsAShortageAndIsNotRepeated() {
        Random random = new Random(105);
        for (int i = 0; i < 10_000; i++) {
            long size = VolumeGrowth.STEP_BYTES * random.nextLong(4, 1L << random.nextInt(3, 14));
            long used = random.nextLong(capacity(size));
            long write = random.nextBoolean() ? 0 : random.nextLong(5 * GIB);
            long grown = VolumeGrowth.wantedBytes(report(size, used, write), size);

            assertThat(grown).isBetween(size, 2 * (size + write) + GIB);
            assertThat(VolumeGrowth.isShort(report(grown, used, write)))
                    .as("size %d, used %d, write %d", size, used, write)
                    .isFalse();
            assertThat(VolumeGrowth.wantedBytes(report(size, used, write), grown))
                    .isEqualTo(grown);
        }
    }

    @Test
    void aFalseReportCausesOnlyABoundedStep() {
        ServerReport absurd = new ServerReport(1, Long.MAX_VALUE, 0, Long.MAX_VALUE, List.of());

        assertThat(VolumeGrowth.wantedBytes(absurd, GIB)).isLessThan(10 * GIB);
        assertThat(VolumeGrowth.wantedBytes(absurd, VolumeNames.MAX_BYTES)).isEqualTo(VolumeNames.MAX_BYTES);
    }

    @ParameterizedTest
    @CsvSource({"1Gi 2Gi, 7Gi", "1, 1280Mi", "1Gi none, 4Ti", "3Ti, 4Ti", "1e30 1e30, 4Ti"})
    void quotasLimitTheVolume(String quotas, Quantity expected) {
        List<BucketSpec> buckets = Stream.of(quotas.split(" "))
                .map(quota -> quota.equals("none") ? null : new Quantity(quota))
                .map(quota -> new BucketSpec(quota, null, false, false, false, List.of(), false))
                .toList();

        assertThat(VolumeGrowth.limitBytes(buckets)).isEqualTo(Quantities.bytes(expected));
    }

    @ParameterizedTest
    @CsvSource({"bucket.photos.default, true", "database, false"})
    void restrictedEgressStillReachesTheApplicationsBucket(String secret, boolean isReached) {
        Application application = new Application();
        application.setMetadata(new ObjectMetaBuilder()
                .withNamespace("shop")
                .withName("web")
                .withUid("1")
                .build());
        application.setSpec(ApplicationSpec.of(ContainerSpec.of("web", "web:1")
                        .withEnv(List.of(new EnvVariable("KEY", null, new EnvVariable.SecretKey(secret, "key")))))
                .egress(new Egress(List.of(), List.of()))
                .build());

        assertThat(AccessBlueprint.of(application, "id").orElseThrow().getSpec().getEgress().getLast().getTo().stream()
                        .anyMatch(peer -> peer.getPodSelector().getMatchLabels().containsValue(ObjectServerNames.NAME)))
                .isEqualTo(isReached);
    }

    /** The file system has a log of 64 MiB, and other overhead. */
    private static long capacity(long size) {
        return size - (64 << 20) - size / 200;
    }

    private static ServerReport report(long size, long used, long write) {
        long free = capacity(size) - used;
        return new ServerReport(1, capacity(size), free, write > free ? write : 0, List.of());
    }

    private static Bucket bucket(boolean deleted, boolean deleteObjects) {
        Bucket bucket = new Bucket();
        bucket.setMetadata(new ObjectMetaBuilder()
                .withName("photos")
                .withDeletionTimestamp(deleted ? "2026-01-01T00:00:00Z" : null)
                .build());
        bucket.setSpec(BucketSpec.of(deleteObjects));
        return bucket;
    }
}
