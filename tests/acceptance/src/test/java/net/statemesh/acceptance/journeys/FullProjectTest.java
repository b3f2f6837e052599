// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import net.statemesh.acceptance.Actor;
import net.statemesh.acceptance.Shell;
import net.statemesh.load.SteadyRequests;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A customer fills each store until the zone refuses, while another project serves, deploys and writes. */
@Tag("machines")
class FullProjectTest {
    @Test
    void customerWhoFillsEveryStoreIsRefusedAndHarmsNobody() throws IOException, InterruptedException {
        try (Setup setup = Setup.startOrBorrow()) {
            new Filling(setup.customer(Capability.ISOLATION).sibling("full").register()).perform();
        }
    }

    private static final class Filling extends Journey {
        private final Actor neighbour = customer.sibling("next").register().actor();
        private final Random random = new Random(1);
        private int checks;

        Filling(Customer customer) {
            super(customer);
        }

        @Override
        void perform() throws IOException, InterruptedException {
            limit("--storage=512Mi", "--images=16Mi", "--ephemeral-storage=32Mi");
            String url = deployPage(neighbour, "calm", "calm", "--volume=data:/data:320Mi");
            awaitPage(url, "calm");
            JsonNode replica = awaitReplicas(neighbour, "calm", 1).getFirst();
            try (SteadyRequests requests = steadyRequests(url)) {
                fillVolumes();
                fillContainer();
                fillDeletedFile();
                fillFinishedPod();
                fillPulledImage();
                fillBucket();
                fillRegistry();
                fillApiObjects();
                requests.finish();
                assertThat(requests.answered()).isPositive();
                assertThat(requests.failures()).isEmpty();
            }
            assertThat(awaitReplicas(neighbour, "calm", 1).getFirst().findValuesAsText("containerID"))
                    .isEqualTo(replica.findValuesAsText("containerID"));
        }

        /** The neighbour pushes an image, writes API objects, and writes to its volume. */
        @Override
        void verify() {
            checks++;
            deployPage(neighbour, "draft", "draft " + checks, "--replicas=0", "--no-wait");
            assertThat(exec(neighbour, "calm", "echo x >>/data/log; busybox sync /data/log; cat /data/log")
                            .succeeded())
                    .hasLineCount(checks);
        }

        private void fillVolumes() {
            deployPage("hoard", "hoard", "--volume=data:/data:320Mi");
            assertRefused(exec(owner(), "hoard", "busybox fallocate -l 400000000 /data/all"), "No space left");
            assertRefused(owner().statemesh("volumes", "resize", "hoard-data", "1Gi"), "quota");
            owner().ok("apps", "delete", "hoard", "--volumes", "--yes");
            Path claim = write("claim.yaml", """
                    apiVersion: v1
                    kind: PersistentVolumeClaim
                    metadata: {name: second}
                    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 320Mi}}}
                    """);
            eventually(() -> owner().kubectl("apply", "-f", claim.toString()).succeeded());
            awaitListed("volumes.statemesh.net", "deleted volumes 320Mi");
            verify();
            owner().ok("volumes", "delete", "hoard-data", "--purge", "--yes");
            awaitListed("pvc/second", "\"Bound\"");
        }

        private void fillContainer() {
            deployPage("scratch", "scratch");
            exec(owner(), "scratch", "busybox dd if=/dev/zero of=/tmp/fill bs=1M count=48")
                    .succeeded();
            awaitListed("events", "quota ephemeralStorage of 32Mi");
            verify();
        }

        private void fillDeletedFile() {
            runJob(
                    "hidden",
                    "exec 3>/tmp/fill; busybox rm /tmp/fill; busybox dd if=/dev/zero bs=1M count=48 >&3; busybox sleep 600");
            awaitEvent("pod/hidden-.*quota ephemeralStorage of 32Mi");
            owner().kubectl("delete", "job", "hidden").succeeded();
        }

        /** Zeros take up almost no space in the registry. */
        private void fillPulledImage() throws IOException {
            Files.write(write("bomb/zeros", ""), new byte[32 << 20]);
            deployPage("bomb", "bomb", "--no-wait");
            awaitEvent("pod/bomb-.*quota images of 16Mi");
            owner().kubectl("delete", "application", "bomb").succeeded();
        }

        private void runJob(String name, String script) {
            owner().kubectl("create", "job", name, "--image=" + imageOf("scratch"), "--", "busybox", "sh", "-c", script)
                    .succeeded();
        }

        private void awaitEvent(String pattern) {
            eventually(() ->
                    assertThat(owner().kubectl("get", "events").succeeded()).containsPattern(pattern));
        }

        private void fillFinishedPod() {
            runJob("leftover", "busybox dd if=/dev/zero of=/tmp/fill bs=1M count=48");
            awaitEvent("pod/leftover-.*quota ephemeralStorage of 32Mi");
            eventually(
                    () -> assertThat(owner().kubectl("get", "pods").succeeded()).doesNotContain("leftover"));
        }

        /** Buckets, and the file systems in them, are on a volume of the project. */
        private void fillBucket() {
            owner().ok("buckets", "create", "films", "--no-wait");
            awaitListed("buckets,applications", "exceeded quota");
        }

        private void fillRegistry() throws IOException {
            Path site = write("films/index.html", "films").getParent();
            String[] deploy = {"deploy", "films", "--path=" + site, "--replicas=0", "--no-wait"};
            // An upload that ends between two measurements is accepted, and the next one is refused.
            eventually(() -> {
                Files.write(site.resolve("film.mp4"), noise(24 << 20));
                assertRefused(owner().statemesh(deploy), "image quota of 16Mi");
            });
            verify();
            owner().kubectl("delete", "application", "films", "--ignore-not-found")
                    .succeeded();
            owner().ok("projects", "prune-images", "-p", customer.name(), "--releases", "--yes");
            Files.delete(site.resolve("film.mp4"));
            eventually(() -> owner().ok(deploy));
        }

        private void fillApiObjects() throws IOException {
            limit("--api-objects=1Mi");
            Path data = Files.write(owner().home().resolve("data"), noise(700_000));
            for (String name : List.of("a", "b")) {
                owner().kubectl("create", "configmap", name, "--from-file=" + data)
                        .succeeded();
            }
            eventually(() ->
                    assertRefused(owner().kubectl("create", "configmap", "c", "--dry-run=server"), "quota apiObjects"));
            verify();
            owner().kubectl("delete", "configmap", "a", "b").succeeded();
            eventually(() -> owner().kubectl("create", "configmap", "c").succeeded());
        }

        private void limit(String... options) {
            setup.admin().ok(words(List.of("projects", "create", customer.name()), options));
        }

        private void awaitListed(String objects, String text) {
            eventually(() -> assertThat(
                            owner().kubectl("get", objects, "-o", "json").succeeded())
                    .contains(text));
        }

        private byte[] noise(int count) {
            byte[] bytes = new byte[count];
            random.nextBytes(bytes);
            return bytes;
        }

        private static void assertRefused(Shell.Result result, String reason) {
            assertThat(result.exitCode()).as(result.all()).isNotZero();
            assertThat(result.all().replaceAll("\\s+", " ")).contains(reason);
        }
    }
}
