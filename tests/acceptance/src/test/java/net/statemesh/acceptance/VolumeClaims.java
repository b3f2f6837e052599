// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Claims and pods that people write themselves, in the situations that users of other storage have reported. */
abstract class VolumeClaims extends ZoneSubject<Zone> {
    private static final String WAIT = "--timeout=" + LIMIT.toSeconds() + "s";
    private static final String FILL = "busybox dd if=/dev/zero of=/data/%s bs=1M count=%d conv=fsync";

    @TempDir
    Path folder;

    VolumeClaims(Zone zone) {
        super(zone);
    }

    @AfterEach
    final void removePods() {
        kubectl("delete", "pods", "-l", "of=claims");
    }

    /** longhorn/longhorn#2666: the file system stayed small. #1378: so did that of a snapshot from before. */
    @Test
    void fullVolumeGrowsWhileNobodyHasItAndSoDoesItsEarlierSnapshot() throws IOException {
        claim("full", "ReadWriteOnce");
        run("filling", 0, "full");
        assertThat(tryIn("filling", FILL.formatted("all", 400)).err()).contains("No space left");
        ok("volumes", "snapshot", "full", "small");
        kubectl("delete", "pod", "filling");
        ok("volumes", "restore", "earlier-full", "--snapshot", "full/small");

        for (String volume : List.of("earlier-full", "full")) {
            ok("volumes", "resize", volume, "1Gi");
            run(volume, 1, volume);
            await().untilAsserted(() -> in(volume, FILL.formatted("more", 20)));
            kubectl("delete", "pod", volume);
            ok("volumes", "delete", volume, "--purge", "--yes");
        }
    }

    /** longhorn/longhorn#2510: deleted files kept their room. #3743: so did deleted snapshots. */
    @Test
    void filesAndSnapshotsGiveTheirRoomBack() throws IOException {
        claim("thin", "ReadWriteOnce");
        run("thin", 0, "thin");
        in("thin", FILL.formatted("first", 60) + "; " + FILL.formatted("second", 60));
        await().until(() -> storedMebibytes("thin") >= 120);
        long full = storedMebibytes("thin");

        in("thin", "busybox rm /data/first");
        awaitStoredBelow("thin", full - 50);
        ok("volumes", "snapshot", "thin", "holding");
        in("thin", "busybox rm /data/second");
        ok("volumes", "delete", "thin", "--snapshot", "holding", "--yes");
        awaitStoredBelow("thin", full - 110);
    }

    /** ceph/ceph-csi#4191: two nodes had it. kubernetes/kubernetes#77727: the first pod to go took it along. gluster/gluster-csi-driver#81. */
    @Test
    void podsOfOneNodeShareAVolumeEachWithItsRightsAndAnotherNodeWaits() throws IOException {
        claim("shared", "ReadWriteOnce");
        run("writer", 0, "shared");
        run("reader", 0, "shared, readOnly: true");
        create("elsewhere", 1, "shared", "sleep 3600");
        in("writer", "echo one >/data/word");

        assertThat(tryIn("reader", "echo two >/data/word").err()).contains("Read-only file system");
        kubectl("delete", "pod", "writer");
        assertThat(in("reader", "cat /data/word")).isEqualTo("one\n");
        awaitWords("elsewhere", "is in use on " + zone.nodes().getFirst());
        kubectl("delete", "pod", "reader");
        kubectl("wait", "pod/elsewhere", "--for=condition=Ready", WAIT);
        assertThat(in("elsewhere", "cat /data/word")).isEqualTo("one\n");
    }

    /** kubernetes-csi/csi-driver-nfs#403. */
    @Test
    void volumeForOnePodWaitsForTheFirstAlsoOnItsNode() throws IOException {
        claim("single", "ReadWriteOncePod");
        run("first", 0, "single");
        create("second", 0, "single", "sleep 3600");

        awaitWords("second", "ReadWriteOncePod");
        kubectl("delete", "pod", "first");
        kubectl("wait", "pod/second", "--for=condition=Ready", WAIT);
    }

    /** kubernetes/kubernetes#23886: claims were deleted under their pods. opendevstack/ods-pipeline#647: pods that had ended held them. */
    @Test
    void onlyAPodThatHasNotEndedKeepsItsVolumeFromBeingDeleted() throws IOException {
        claim("held", "ReadWriteOnce");
        run("holder", 0, "held");
        create("done", 0, "held", "true");
        await().until(() -> kubectl("get", "pod", "done").contains("Completed"));

        assertThat(zone.statemesh("volumes", "delete", "held", "--purge", "--yes")
                        .err())
                .contains("is in use by pod/holder");
        assertThat(zone.kubectl("delete", "pvc", "held").err()).contains("is in use by pod/holder.");
        in("holder", "echo late >/data/word");
        kubectl("delete", "pod", "holder");
        kubectl("delete", "pvc", "held");
        ok("volumes", "restore", "held");
        run("holder", 1, "held");
        assertThat(in("holder", "cat /data/word")).isEqualTo("late\n");
        kubectl("delete", "pod", "holder");
        ok("volumes", "delete", "held", "--purge", "--yes");
    }

    private void claim(String name, String mode) throws IOException {
        apply("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: %s}
                spec: {accessModes: [%s], resources: {requests: {storage: 320Mi}}}
                """.formatted(name, mode));
    }

    private void run(String pod, int node, String claim) throws IOException {
        create(pod, node, claim, "sleep 3600");
        kubectl("wait", "pod/" + pod, "--for=condition=Ready", WAIT);
    }

    private void create(String pod, int node, String claim, String script) throws IOException {
        apply("""
                apiVersion: v1
                kind: Pod
                metadata: {name: %s, labels: {of: claims}}
                spec:
                  nodeName: %s
                  restartPolicy: Never
                  terminationGracePeriodSeconds: 1
                  volumes: [{name: data, persistentVolumeClaim: {claimName: %s}}]
                  containers: [{name: main, image: '%s', command: [sh, -c, '%s'], volumeMounts: [{name: data, mountPath: /data}]}]
                """.formatted(pod, zone.nodes().get(node), claim, image(), script));
    }

    /** Only the administrator may create pods. */
    private void apply(String manifest) throws IOException {
        zone.admin()
                .kubectl(
                        "apply",
                        "-f",
                        Files.writeString(folder.resolve("object.yaml"), manifest)
                                .toString())
                .succeeded();
    }

    private void awaitWords(String pod, String words) {
        await().untilAsserted(() -> assertThat(kubectl("describe", "pod", pod)).contains("Pending", words));
    }

    /** XFS tells the device of free blocks once its log has them. */
    private void awaitStoredBelow(String volume, long mebibytes) {
        await().untilAsserted(() -> {
            in(volume, "busybox sync -f /data");
            assertThat(storedMebibytes(volume)).isLessThan(mebibytes);
        });
    }

    private long storedMebibytes(String volume) {
        return zone.statemesh("volumes", "info", volume, "-o", "json")
                        .json()
                        .path("storedBytes")
                        .asLong()
                >> 20;
    }

    private String in(String pod, String script) {
        return tryIn(pod, script).succeeded();
    }

    private Shell.Result tryIn(String pod, String script) {
        return zone.kubectl("exec", pod, "--", "sh", "-c", script);
    }

    private String kubectl(String... arguments) {
        return zone.kubectl(arguments).succeeded();
    }
}
