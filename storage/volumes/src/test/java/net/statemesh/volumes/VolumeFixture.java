// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import static net.statemesh.storage.cluster.LoopbackZone.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.statemesh.api.crd.Definitions;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.identity.Subject;
import net.statemesh.kube.embedded.ApiServer;
import net.statemesh.kube.embedded.ApiServerConfig;
import net.statemesh.kube.embedded.authz.NodeLabels;
import net.statemesh.machine.Parts;
import net.statemesh.storage.cluster.LoopbackZone;
import net.statemesh.storage.head.AttachedVolume;
import net.statemesh.storage.mount.CsiDriver;
import net.statemesh.storage.wire.Credentials;
import net.statemesh.storage.wire.Json;
import net.statemesh.volumes.backup.Bucket;
import net.statemesh.volumes.backup.MemoryBucket;
import net.statemesh.volumes.backup.S3TestServer;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** With a real API server and real storage services; the bucket and the calendar are the test's. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
abstract class VolumeFixture {
    static final int MIB = 1 << 20;
    static final String URL = "https://s3.example/backups/db";

    private final Parts parts = new Parts();
    final MemoryBucket bucket = new MemoryBucket();
    final S3TestServer store = parts.keep(new S3TestServer());
    final AtomicInteger daysAhead = new AtomicInteger();
    final byte[] content = new byte[3 * MIB];
    LoopbackZone zone;
    KubernetesClient client;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        new Random(1).nextBytes(content);
        zone = parts.keep(new LoopbackZone(folder, 3));
        Credentials own = zone.credentials(new Subject(Credentials.CONTROLLER, "system:masters"));
        String api = zone.address(1, 6_440);
        parts.keep(ApiServer.start(new ApiServerConfig(
                folder.resolve("api"),
                List.of(api),
                own.certificate(),
                own.key(),
                own.authority(),
                own.certificate(),
                own.key(),
                own.authority(),
                new NodeLabels(List.of(), List.of()))));
        client = parts.keep(new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(Config.empty())
                        .withMasterUrl("https://" + api)
                        .withNamespace("default")
                        .withCaCertFile(own.authority().toString())
                        .withClientCertFile(own.certificate().toString())
                        .withClientKeyFile(own.key().toString())
                        .withClientKeyAlgo("EC")
                        .build())
                .build());
        Definitions.all().forEach(definition -> client.resource(definition).create());
        Stream.of(VolumeNames.KEY_NAMESPACE, "stranger")
                .forEach(name -> client.resource(new NamespaceBuilder()
                                .withNewMetadata()
                                .withName(name)
                                .endMetadata()
                                .build())
                        .create());
        client.resource(new StorageClassBuilder()
                        .withNewMetadata()
                        .withName("standard")
                        .addToAnnotations(VolumeNames.DEFAULT_CLASS, "true")
                        .endMetadata()
                        .withProvisioner(CsiDriver.NAME)
                        .build())
                .create();
        client.resource(new StorageClassBuilder()
                        .withNewMetadata()
                        .withName("two-copies")
                        .endMetadata()
                        .withProvisioner(CsiDriver.NAME)
                        .addToParameters("copies", "2")
                        .build())
                .create();
        createSecret(BackupAccess.SECRET, "writer", BackupAccess.keyOf(URL), BackupAccess.keyOf(store.url()));
        InstantSource calendar = () -> Instant.now().plus(Duration.ofDays(daysAhead.get()));
        parts.keep(controller(
                new VolumesConfig("", zone.controllerAddress(), "", own, zone.voters(), 3, false),
                (url, access) -> url.equals(URL) ? bucket : store.bucket(access),
                calendar.withZone(ZoneOffset.UTC)));
    }

    VolumeController controller(VolumesConfig config, Bucket.Opener buckets, Clock clock) throws IOException {
        return new VolumeController(config, client, buckets, clock);
    }

    @AfterAll
    void stop() {
        parts.close();
    }

    void createSecret(String name, String accessKey, String... keys) {
        String entry = Base64.getEncoder().encodeToString(Json.bytes(new BackupAccess("r", accessKey, "s", "words")));
        SecretBuilder secret =
                new SecretBuilder().withNewMetadata().withName(name).endMetadata();
        Stream.of(keys).forEach(key -> secret.addToData(key, entry));
        client.resource(secret.build()).create();
    }

    static ConditionFactory eventually() {
        return Awaitility.await().atMost(LoopbackZone.PATIENCE).ignoreExceptions();
    }

    static PersistentVolumeClaimBuilder claim(String name, String size) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .withNewResources()
                .addToRequests("storage", new Quantity(size))
                .endResources()
                .endSpec();
    }

    static PersistentVolumeClaimBuilder from(String name, String source) {
        return claim(name, "1Mi")
                .editMetadata()
                .addToAnnotations(VolumeNames.SOURCE, source)
                .endMetadata();
    }

    /** The id of its volume. */
    String bind(PersistentVolumeClaimBuilder claim) {
        client.resource(claim.build()).create();
        return awaitBound(claim.build().getMetadata().getName());
    }

    String awaitBound(String claim) {
        return eventually()
                .until(
                        () -> client.persistentVolumeClaims().withName(claim).get(),
                        found -> found.getStatus().getPhase().equals("Bound"))
                .getSpec()
                .getVolumeName();
    }

    void assertWaits(PersistentVolumeClaimBuilder claim, String words) {
        client.resource(claim.build()).create();
        eventually()
                .untilAsserted(() -> assertThat(client.resource(claim.build())
                                .get()
                                .getMetadata()
                                .getAnnotations()
                                .get(VolumeNames.WAITS_FOR))
                        .contains(words));
    }

    Resource<Volume> volume(String id) {
        return client.resources(Volume.class).withName(id);
    }

    VolumeStatus awaitStatus(String id, Predicate<VolumeStatus> wanted) {
        return eventually().until(() -> volume(id).get().getStatus(), wanted);
    }

    void wish(String id, String spec) {
        volume(id).patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":" + spec.replace('\'', '"') + "}");
    }

    AttachedVolume attach(String id) throws Exception {
        String encoded = client.secrets()
                .inNamespace(VolumeNames.KEY_NAMESPACE)
                .withName(id)
                .get()
                .getData()
                .get(CsiDriver.KEY);
        return zone.attach(2, id, new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8));
    }

    String filled(PersistentVolumeClaimBuilder claim) throws Exception {
        String id = bind(claim);
        try (AttachedVolume volume = attach(id)) {
            write(volume, 0, content).join();
            wish(id, "{'snapshots': ['first']}");
            awaitStatus(id, status -> status.snapshots().size() == 1);
        }
        return id;
    }
}
