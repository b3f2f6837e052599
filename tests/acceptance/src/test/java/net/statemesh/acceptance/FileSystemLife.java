// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.acceptance.SharingReplicas.Replica;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** File systems as a project's owner uses them. The first tests share one file system in the owner's own bucket. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class FileSystemLife extends ZoneSubject<EmbeddedZone> {
    private static final String PASSPHRASE = "correct horse";
    private static final String FLOCK = "/data/tools/loader --library-path /data/tools /data/tools/flock";

    private final String addressPrefix;
    private InternetBucket bucket;

    FileSystemLife(EmbeddedZone zone, String addressPrefix) {
        super(zone);
        this.addressPrefix = addressPrefix;
    }

    /** Restarts the node's CSI driver, and its agent or kubelet. */
    abstract void restartNodeServices(String node);

    @BeforeAll
    final void createFileSystem(@TempDir Path folder) {
        bucket = new InternetBucket(folder, addressPrefix);
        files(
                        InternetBucket.KEY,
                        PASSPHRASE,
                        "create",
                        "media",
                        "--bucket",
                        bucket.url("/media"),
                        "--size",
                        "100Mi",
                        "--timeout=8m")
                .succeeded();
        ok("deploy", "web", "--image", image(), "--replicas", "2", "--shared", "media:/data");
    }

    @AfterAll
    final void stopBucket() {
        if (bucket != null) {
            bucket.close();
        }
    }

    @Test
    @Order(1)
    void replicasOnTwoNodesShareFilesAndLocks(@TempDir Path folder) throws IOException {
        List<Replica> web = new SharingReplicas(zone, "web").await(2);
        Replica first = web.getFirst();
        Replica second = web.getLast();
        assertThat(first.node()).isNotEqualTo(second.node());

        first.run("busybox mkdir /data/notes && echo one >/data/notes/secret-name");
        second.run("echo two >>/data/notes/secret-name");
        assertThat(first.run("busybox cat /data/notes/secret-name")).isEqualTo("one\ntwo\n");
        assertThat(bucket.listing()).contains("<Key>media/").doesNotContain("secret-name");

        // BusyBox has no flock, so the host's is stored in the file system through files mount.
        Path mounted = Files.createDirectory(folder.resolve("mounted"));
        try (Companion _ = Companion.script(
                folder.resolve("mount.log"),
                "\"$@\" & read -r _; kill $!; wait; exit 0",
                "env",
                "STATEMESH_DATA=" + zone.owner().folder(),
                "HOME=" + zone.home(),
                Shell.statemesh(),
                "files",
                "mount",
                "media",
                mounted.toString())) {
            await().untilAsserted(() -> assertThat(mounted.resolve("notes/secret-name"))
                    .as(Files.readString(folder.resolve("mount.log")))
                    .hasContent("one\ntwo\n"));
            zone.shell()
                    .run(
                            "sh",
                            "-ec",
                            "mkdir \"$0\"; cp /usr/bin/flock /lib/x86_64-linux-gnu/libc.so.6 \"$0\"; cp /lib64/ld-linux-x86-64.so.2 \"$0/loader\"",
                            mounted + "/tools")
                    .succeeded();
        }
        assertThat(mounted).isEmptyDirectory();

        Path holder = folder.resolve("holder.log");
        try (Companion _ = first.start(
                holder, FLOCK + " /data/lock sh -c 'echo held; until [ -e /tmp/release ]; do busybox sleep 1; done'")) {
            await().untilAsserted(() -> assertThat(holder).content().contains("held"));
            assertThat(second.attempt(FLOCK + " -n -E 9 /data/lock sh -c :").exitCode())
                    .isEqualTo(9);
            first.run("busybox mkdir -p /tmp && : >/tmp/release");
            second.run(FLOCK + " -w 60 /data/lock sh -c :");
        }
    }

    @Test
    @Order(2)
    void mountSurvivesItsDaemonItsDriverAndTheNodeAgent() throws IOException {
        Replica replica = new SharingReplicas(zone, "web").await(2).getFirst();
        List<String> containers = Replicas.containers(zone, "web");
        replica.run("echo before >/data/restarts");
        ProcessHandle daemon = replica.daemon().orElseThrow();
        assertThat(network(daemon)).isEqualTo(network(replica.processes().getFirst()));

        daemon.destroyForcibly();
        daemon.onExit().join();
        replica.run("echo daemon >>/data/restarts");
        restartNodeServices(replica.node());
        await().untilAsserted(() -> replica.run(":"));

        assertThat(replica.run("echo node >>/data/restarts; busybox cat /data/restarts"))
                .isEqualTo("before\ndaemon\nnode\n");
        assertThat(Replicas.containers(zone, "web")).isEqualTo(containers);
    }

    @Test
    @Order(3)
    void ownerInspectsChecksAndLimitsIt() {
        Replica replica = new SharingReplicas(zone, "web").await(2).getFirst();
        assertThat(ok("files", "list")).containsPattern("media +Ready +100Mi");
        assertThat(ok("files", "info", "media")).contains("application/web", "files and folders");
        assertThat(ok("files", "fsck", "media", "--read-data")).containsPattern("problems +0");
        assertThat(ok("files", "gc", "media", "--dry-run")).contains("would delete");
        assertThat(zone.statemesh("files", "delete", "media", "--yes").err()).contains("is in use", "application/web");

        ok("files", "update", "media", "--size", "8Mi");
        String fill = "busybox dd if=/dev/urandom of=/data/large bs=1M count=16 conv=fsync";
        assertThat(replica.attempt(fill).err()).containsPattern("quota exceeded|No space left");
        replica.run("busybox rm /data/large");

        assertThat(ok("volumes", "list")).doesNotContain("shared.media");
        assertThat(zone.statemesh("files", "update", "media", "--metadata-size", "2Gi")
                        .err())
                .contains("cannot shrink");
        assertThat(files("wrong-key", "", "update", "media", "--keys").err())
                .contains("InvalidAccessKeyId", "previous key");
        await().untilAsserted(() ->
                assertThat(ok("files", "gc", "media", "--dry-run")).contains("would delete"));
    }

    @Test
    @Order(4)
    void wrongKeyAndUnreachableEndpointAreNamedAndLeaveNothing() throws IOException {
        assertThat(files("wrong-key", PASSPHRASE, "create", "bad", "--bucket", bucket.url("/bad"))
                        .err())
                .contains("SM-FILES-104", "InvalidAccessKeyId");
        try (ServerSocketChannel onHost =
                ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0))) {
            onHost.configureBlocking(false);
            String endpoint = "127.0.0.1:" + onHost.socket().getLocalPort();
            assertThat(files(
                                    InternetBucket.KEY,
                                    PASSPHRASE,
                                    "create",
                                    "bad",
                                    "--existing-objects",
                                    "--bucket",
                                    "http://" + endpoint + "/b")
                            .err())
                    .contains("SM-FILES-104", endpoint);
            assertThat(onHost.accept()).isNull();
        }
        await().untilAsserted(() -> assertThat(zone.kubectl("get", "filesystems,applications,pvc,secrets", "-o", "name")
                        .succeeded())
                .doesNotContain("bad"));
    }

    @Test
    @Order(5)
    void existingObjectsAppearUnderTheirNames() {
        bucket.put("public/reports/may.txt", "all is well");
        files(InternetBucket.KEY, "", "create", "reports", "--existing-objects", "--bucket", bucket.url("/public"))
                .succeeded();
        ok("deploy", "reader", "--image", image(), "--shared", "reports:/data");
        Replica reader = new SharingReplicas(zone, "reader").await(1).getFirst();

        assertThat(reader.run("busybox cat /data/reports/may.txt")).isEqualTo("all is well");
        assertThat(reader.attempt("echo no >/data/new").err()).contains("Read-only file system");
        delete("reader");
        await().until(() -> reader.daemon().isEmpty());
        ok("files", "delete", "reports", "--purge", "--yes");
        assertThat(bucket.listing()).contains("public/reports/may.txt");
    }

    @Test
    @Order(6)
    void anotherProjectCannotClaimItButRebuildsItWithThePassphrase(@TempDir Path folder) throws IOException {
        new SharingReplicas(zone, "web").await(2).getFirst().run("echo latest >/data/last");
        zone.createProject("other");
        zone.shareImagesWith("other");
        String volume = zone.kubectl("get", "pvc", "shared.media", "-o", "jsonpath={.spec.volumeName}")
                .succeeded();
        zone.kubectl("apply", "-n", "other", "-f", write(folder, claim("stolen", ", volumeName: " + volume)))
                .succeeded();
        await().untilAsserted(() -> assertThat(zone.kubectl("get", "pvc", "stolen", "-n", "other", "-o", "json")
                        .succeeded())
                .contains("the claim's name selects")
                .doesNotContain("\"Bound\""));

        delete("web");
        ok("files", "delete", "media", "--yes");
        String url = bucket.url("/media");
        assertThat(files(InternetBucket.KEY, "wrong", "rebuild", "copy", "-p", "other", "--bucket", url)
                        .err())
                .contains("passphrase");
        files(InternetBucket.KEY, PASSPHRASE, "rebuild", "copy", "-p", "other", "--bucket", url)
                .succeeded();
        ok("deploy", "web", "-p", "other", "--image", image(), "--shared", "copy:/data:ro");

        assertThat(ok("apps", "exec", "web", "-p", "other", "--", "busybox", "cat", "/data/last"))
                .isEqualTo("latest\n");
        ok("apps", "delete", "web", "-p", "other", "--yes");
        await().untilAsserted(() -> ok("files", "delete", "copy", "-p", "other", "--purge", "--yes"));
        assertThat(bucket.listing()).contains("<Key>media/");
    }

    @Test
    @Order(7)
    void composeServicesAndAClaimShareAFileSystemInTheZonesBucket(@TempDir Path folder) throws IOException {
        ok("deploy", "-f", write(folder, """
                name: blog
                services:
                  author: {image: %1$s, volumes: ["pages:/data"], networks: [inner]}
                  server: {image: %1$s, volumes: ["pages:/data:ro"]}
                networks: {inner: {internal: true}}
                volumes: {pages: }
                """.formatted(image())), "--timeout=8m");
        new SharingReplicas(zone, "author").await(1).getFirst().run("echo hello >/data/index.html");
        Replica server = new SharingReplicas(zone, "server").await(1).getFirst();
        assertThat(server.run("busybox cat /data/index.html")).isEqualTo("hello\n");
        assertThat(server.attempt("echo no >/data/new").err()).contains("Read-only file system");
        delete("author", "server");
        ok("files", "delete", "blog-pages", "--yes");
        assertThat(ok("deleted", "list")).containsPattern("filesystem +blog-pages ");
        ok("deleted", "restore", "filesystem/blog-pages");

        zone.kubectl("apply", "-f", write(folder, claim("blog-pages", "") + """
                ---
                apiVersion: batch/v1
                kind: Job
                metadata: {name: print}
                spec:
                  template:
                    spec:
                      restartPolicy: Never
                      securityContext: {runAsUser: 1000, fsGroup: 1000}
                      volumes: [{name: pages, persistentVolumeClaim: {claimName: blog-pages}}]
                      containers:
                      - name: print
                        image: %s
                        command: [sh, -c, "echo job >/data/own && busybox cat /data/index.html /data/own"]
                        volumeMounts: [{name: pages, mountPath: /data}]
                """.formatted(image())))
                .succeeded();
        zone.kubectl("wait", "--for=condition=Complete", "job/print", "--timeout=3m")
                .succeeded();
        assertThat(zone.kubectl("logs", "job/print").succeeded()).isEqualTo("hello\njob\n");

        zone.kubectl("delete", "job", "print").succeeded();
        ok("files", "delete", "blog-pages", "--purge", "--yes");
        await().untilAsserted(() -> assertThat(zone.kubectl("get", "filesystems,buckets,pvc,secrets", "-o", "name")
                        .succeeded())
                .doesNotContain("blog-pages"));
    }

    private Shell.Result files(String key, String passphrase, String... arguments) {
        return zone.shell()
                .with("AWS_ACCESS_KEY_ID", key)
                .with("AWS_SECRET_ACCESS_KEY", key)
                .with("STATEMESH_FILES_PASSPHRASE", passphrase)
                .run(Stream.concat(Stream.of(Shell.statemesh(), "files"), Stream.of(arguments))
                        .toList());
    }

    private static String claim(String name, String moreSpec) {
        return """
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: %s}
                spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}%s}
                """.formatted(name, moreSpec);
    }

    private static String write(Path folder, String yaml) throws IOException {
        return Files.writeString(Files.createTempFile(folder, "file", ".yaml"), yaml)
                .toString();
    }

    private static Path network(ProcessHandle process) throws IOException {
        return Files.readSymbolicLink(Path.of("/proc/" + process.pid() + "/ns/net"));
    }
}
