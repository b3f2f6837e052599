// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mounts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import net.statemesh.csi.v1.Csi;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeCallsTest {
    private static final String ACCESS = """
            {"url": "https://s3.example/b", "passphrase": "hunter2", "privateEndpoints": true,
             "s3": {"region": "r", "accessKey": "a", "secretKey": "s", "sessionToken": "", "caBundle": "", "virtualHosted": false}}
            """;

    @TempDir
    Path folder;

    private final FakeMounter mounter = new FakeMounter();
    private NodeCalls driver;

    @BeforeEach
    void startDriver() throws IOException {
        Files.createDirectories(folder.resolve("pods"));
        driver = new NodeCalls("node-1", new PodMounts(folder.resolve("state"), folder.resolve("cache"), 2, mounter));
    }

    @Test
    void repeatedCallsAndARestartOfTheDriverLeaveTheDaemonAlone() throws IOException {
        assertThat(publish(request("a")).isOk()).isTrue();
        startDriver();
        assertThat(publish(request("a")).isOk()).isTrue();
        assertThat(mounter.starts).hasSize(1);

        assertThat(unpublish("a").isOk()).isTrue();
        assertThat(unpublish("a").isOk()).isTrue();
        assertThat(mounter.running).isEmpty();
        assertThat(folder.resolve("state")).isEmptyDirectory();
        assertThat(folder.resolve("cache")).isEmptyDirectory();
    }

    @Test
    void mountWhoseHolderHasExitedIsAbnormalUntilItIsPublishedAgain() throws IOException {
        publish(request("a"));
        Path linked = Files.createSymbolicLink(folder.resolve("link"), folder.resolve("pods"))
                .resolve("a");
        assertThat(isAbnormal(linked)).isFalse();

        mounter.running.clear();
        assertThat(isAbnormal(linked)).isTrue();

        publish(request("a"));
        assertThat(isAbnormal(linked)).isFalse();
    }

    @Test
    void rejectedMountIsAbnormalAndGetsTheNextKeysWithoutBeingUnmounted() {
        publish(request("a"));
        Set<Path> mounted = Set.copyOf(mounter.running);
        mounter.rejection = Optional.of("InvalidAccessKeyId");
        assertThat(isAbnormal(folder.resolve("pods/a"))).isTrue();

        publish(request("a"));

        assertThat(mounter.starts).hasSize(2);
        assertThat(mounter.aborts).isZero();
        assertThat(mounter.running).isEqualTo(mounted);
    }

    @Test
    void nodeRefusesMountsBeyondItsLimit() {
        publish(request("a"));
        publish(request("b"));

        assertThat(publish(request("c")).getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        unpublish("a");
        assertThat(publish(request("c")).isOk()).isTrue();
    }

    @Test
    void failedMountLeavesNoSecretBehind() {
        mounter.fails = true;

        assertThat(publish(request("a")).getDescription()).isEqualTo("no /dev/fuse");
        assertThat(folder.resolve("state")).isEmptyDirectory();
    }

    @Test
    void cachesFromBeforeARebootAreRemoved() throws IOException {
        publish(request("a"));
        Files.move(folder.resolve("state"), folder.resolve("lost"));
        startDriver();

        assertThat(folder.resolve("cache")).isEmptyDirectory();
    }

    @Test
    void leavingNodeKeepsNoMountKeyOrCache() throws IOException {
        publish(request("a"));
        publish(request("b"));

        new PodMounts(folder.resolve("state"), folder.resolve("cache"), 0, mounter).removeAll();

        assertThat(mounter.running).isEmpty();
        assertThat(folder.resolve("state")).isEmptyDirectory();
        assertThat(folder.resolve("cache")).isEmptyDirectory();
    }

    @Test
    void existingObjectsAndReadOnlyClaimsAreMountedReadOnly() {
        publish(request("a").removeSecrets("service"));
        Csi.PublishRequest.Builder flagged = request("b");
        flagged.getVolumeCapabilityBuilder().getMountBuilder().addMountFlags("ro");
        publish(flagged);

        assertThat(mounter.starts).extracting(Publication::readOnly).containsExactly(true, true);
    }

    @Test
    void malformedRequestsStartNothingAndRepeatNoSecret() {
        List<Csi.PublishRequest.Builder> requests = List.of(
                request("a").putVolumeContext("csi.storage.k8s.io/pod.uid", ".*"),
                request("a").removeVolumeContext("csi.storage.k8s.io/pod.namespace"),
                request("a").putSecrets("service", "host:1 --other"),
                request("a").putSecrets("access.json", "{\"passphrase\": hunter2"),
                request("a").putSecrets("access.json", "null"),
                request("a").removeSecrets("access.json"),
                request("a").clearVolumeCapability(),
                request("a").setTargetPath("relative"));

        assertThat(requests).map(this::publish).allSatisfy(status -> {
            assertThat(status.getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
            assertThat(status.getDescription()).doesNotContain("hunter2");
        });
        assertThat(mounter.starts).isEmpty();
    }

    private Csi.PublishRequest.Builder request(String pod) {
        return Csi.PublishRequest.newBuilder()
                .setTargetPath(folder.resolve("pods/" + pod).toString())
                .setVolumeCapability(Csi.Capability.newBuilder().setMount(Csi.Capability.Mount.getDefaultInstance()))
                .putVolumeContext("csi.storage.k8s.io/pod.namespace", "shop")
                .putVolumeContext("csi.storage.k8s.io/pod.name", pod)
                .putVolumeContext(
                        "csi.storage.k8s.io/pod.uid",
                        UUID.nameUUIDFromBytes(pod.getBytes(UTF_8)).toString())
                .putSecrets("service", "files-media.shop.svc.cluster.local:7420")
                .putSecrets("access.json", ACCESS);
    }

    private Status publish(Csi.PublishRequest.Builder request) {
        Response<Csi.Nothing> response = new Response<>();
        driver.nodePublishVolume(request.build(), response);
        return response.status;
    }

    private Status unpublish(String pod) {
        Response<Csi.Nothing> response = new Response<>();
        driver.nodeUnpublishVolume(at(folder.resolve("pods/" + pod)), response);
        return response.status;
    }

    private boolean isAbnormal(Path target) {
        Response<Csi.VolumeStats> response = new Response<>();
        driver.nodeGetVolumeStats(at(target), response);
        return response.value.getVolumeCondition().getAbnormal();
    }

    private static Csi.VolumeAtPath at(Path target) {
        return Csi.VolumeAtPath.newBuilder().setPath(target.toString()).build();
    }

    private static final class Response<T> implements StreamObserver<T> {
        T value;
        Status status = Status.UNKNOWN;

        @Override
        public void onNext(T next) {
            value = next;
        }

        @Override
        public void onError(Throwable failure) {
            status = Status.fromThrowable(failure);
        }

        @Override
        public void onCompleted() {
            status = Status.OK;
        }
    }

    private static final class FakeMounter implements Mounter {
        final List<Publication> starts = new ArrayList<>();
        final Set<Path> running = new HashSet<>();
        Optional<String> rejection = Optional.empty();
        boolean fails;
        int aborts;

        @Override
        public void start(Path state, Path cache, Publication publication) throws IOException {
            Files.writeString(state.resolve("access.json"), publication.access().passphrase());
            Files.writeString(cache.resolve("block"), "cached");
            if (fails) {
                throw new IOException("no /dev/fuse");
            }
            starts.add(publication);
            running.add(state);
        }

        @Override
        public boolean isRunning(Path state) {
            return running.contains(state);
        }

        @Override
        public Optional<String> rejection(Path state) {
            return rejection;
        }

        @Override
        public void abort(Path state) {
            aborts++;
            running.remove(state);
        }
    }
}
