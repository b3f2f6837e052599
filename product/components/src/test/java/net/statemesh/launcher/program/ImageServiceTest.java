// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import net.statemesh.cluster.Sha256;
import net.statemesh.cluster.service.Service;
import net.statemesh.daemon.Daemon;
import net.statemesh.daemon.SmallHttpServer;
import net.statemesh.daemon.SmallHttpServer.Response;
import net.statemesh.launcher.containerd.ContainerdPaths;
import net.statemesh.launcher.containerd.RegistryMirrors;
import net.statemesh.launcher.control.IsolatedScenario;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.process.Command;
import net.statemesh.machine.DiskReserve;
import net.statemesh.machine.Json;
import net.statemesh.node.cri.CriChannel;
import net.statemesh.node.cri.CriRuntime;
import net.statemesh.node.cri.ImageView;
import net.statemesh.node.cri.wire.AuthConfig;
import net.statemesh.node.cri.wire.PodSandboxConfig;
import net.statemesh.node.cri.wire.PodSandboxMetadata;
import net.statemesh.node.image.ContentCheck;
import net.statemesh.node.image.DiskHeadroom;
import net.statemesh.node.image.ImageProxy;
import net.statemesh.storage.disk.Libc;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pulls through the proxy into the containerd on the PATH. The registry requires credentials. */
@Tag("machines")
class ImageServiceTest implements IsolatedScenario {
    private static final String ZONE = "192.168.7.2:5000";
    private static final String EXTERNAL = "registry.test";

    private final Map<String, Supplier<Response>> pages = new ConcurrentHashMap<>();
    private final List<String> downloads = new CopyOnWriteArrayList<>();
    private final AtomicInteger scratchStarts = new AtomicInteger();
    private Path root;
    private NodePaths paths;
    private CriChannel proxy;

    private record Layer(String name, Path file, String digest, String diffId) {}

    @Test
    void repositoryGetsOnlyTheCachedContentThatItServes(@TempDir Path folder) throws Exception {
        IsolatedScenario.run(ImageServiceTest.class, folder);
    }

    @Override
    public void perform(Path folder) throws Exception {
        root = folder;
        paths = new NodePaths(root.resolve("etc"), root.resolve("data"), root.resolve("kubelet"));
        Service service = new HostComponent(new ContainerdProgram()
                        .processes(new Placement.EnrolledNode(
                                paths, ImagePullsTest.enroll(paths, "192.168.7.2"), Map.of(), true, false))
                        .getFirst())
                .configure();
        shell("mkdir -p %1$s; truncate -s 3500M %2$s; mkfs.ext4 -qm0 -N 30000 %2$s; mount -o loop %2$s %1$s"
                .formatted(paths.containerd(), root.resolve("disk")));
        startRegistry();
        Process containerd = start(service.command());
        proxy = CriChannel.open(ContainerdPaths.IMAGES_SOCKET);
        Daemon images = startProxy();
        CriRuntime direct = new CriRuntime(CriChannel.open(ContainerdPaths.SOCKET));
        CriRuntime kubelet = new CriRuntime(proxy);
        publish("shop/old", "old", layer("old"));
        pull(direct, ZONE + "/shop/old");
        ImageProxy.acceptCachedImages(paths.containerd());

        Layer base = layer("base");
        Layer secret = layer("secret");
        honestImagesAreDownloadedAsRarelyAsPossible(base, secret);
        for (String registry : List.of(ZONE, EXTERNAL)) {
            digestsAreNotEnough(registry, base, secret);
        }
        agentOfAVirtualNodeChecksTheContentToo();
        secondPullIsCheckedAndConfined(base, secret);
        layerThatArrivesDuringThePullIsNotEnough();
        imageThatOutgrowsTheDiskIsStoppedAndRemoved();
        assertThat(paths.containerd().resolve("scratch")).isEmptyDirectory();
        assertThat(ContainerdPaths.STATE.resolve("scratch")).isEmptyDirectory();

        pages.clear();
        images.closeAndWait();
        containerd.destroyForcibly().waitFor();
        Path leftover = Files.createDirectories(paths.containerd().resolve("scratch/killed/tmpmounts/layer"));
        shell("mount -t tmpfs layer " + leftover);
        start(service.command());
        startProxy();
        assertThat(leftover).doesNotExist();
        assertThat(List.of("shop/old", "shop/web", "blog/web"))
                .allMatch(name -> kubelet.image(ZONE + "/" + name).isPresent());
        assertThat(kubelet.image(ZONE + "/thief/manifest")).isEmpty();
        assertThat(kubelet.imageFileSystems()).hasSize(1);

        String removed = kubelet.image(ZONE + "/blog/web").orElseThrow().id();
        kubelet.removeImage(removed);
        publish("shop/empty", "empty");
        String added = pull(ZONE + "/shop/empty");
        assertThat(paths.containerd().resolve("verified-images.json"))
                .content()
                .contains(added)
                .doesNotContain(removed);
    }

    private void honestImagesAreDownloadedAsRarelyAsPossible(Layer base, Layer secret) throws IOException {
        publish("shop/web", "first", base, layer("first"));
        assertThat(downloadsFor("shop/web")).containsExactlyInAnyOrder("base", "first");
        publish("shop/web", "private", base, secret);
        assertThat(downloadsFor("shop/web")).containsExactly("secret");
        assertThat(scratchStarts).hasValue(0);

        publish("blog/web", "blog", base, layer("blog"));
        assertThat(downloadsFor("blog/web")).containsExactlyInAnyOrder("base", "blog", "blog");
        assertThat(downloadsFor("blog/web")).isEmpty();
        publish("blog/web", "copy", base, secret);
        assertThat(downloadsFor("blog/web")).containsExactly("secret");
        assertThat(scratchStarts).hasValue(2);
    }

    private void digestsAreNotEnough(String registry, Layer base, Layer secret) throws IOException {
        publish("thief/manifest", "private", base, secret);
        pages.keySet().removeIf(path -> path.startsWith("/v2/thief/manifest/blobs/"));
        assertRefused(registry + "/thief/manifest", "not found");

        String config = publish("thief/config", "private", base, forged(secret));
        pages.remove("/v2/thief/config/blobs/" + config);
        assertRefused(registry + "/thief/config", "not found");

        publish("thief/layers", "honest", base);
        pull(registry + "/thief/layers");
        publish("thief/layers", registry, base, forged(secret));
        assertRefused(registry + "/thief/layers", "wrong diff id");
    }

    private void secondPullIsCheckedAndConfined(Layer base, Layer secret) throws IOException {
        publish("thief/lan", "lan", base, secret);
        pages.put(
                "/v2/thief/lan/blobs/" + secret.digest(),
                () -> Response.of(307, Map.of("Location", "http://192.168.7.3:5000/"), new byte[0]));
        assertRefused(EXTERNAL + "/thief/lan", "connection refused");

        String tag = "/v2/thief/moved/manifests/latest";
        publish("thief/moved", "honest", base);
        Response honest = pages.get(tag).get();
        publish("thief/moved", "moved", base, forged(secret));
        Response stolen = pages.get(tag).get();
        int starts = scratchStarts.get();
        pages.put(tag, () -> scratchStarts.get() == starts ? stolen : honest);
        assertRefused(EXTERNAL + "/thief/moved", "served other content");
    }

    private void layerThatArrivesDuringThePullIsNotEnough() throws IOException {
        Layer late = layer("late");
        publish("shop/late", "late", late);
        String config = "/v2/thief/early/blobs/" + publish("thief/early", "early", forged(late));
        Response response = pages.get(config).get();
        pages.put(config, () -> {
            pull(ZONE + "/shop/late");
            return response;
        });
        awaitDiscardedLayers();
        assertRefused(EXTERNAL + "/thief/early", "wrong diff id");
    }

    private void agentOfAVirtualNodeChecksTheContentToo() throws Exception {
        ScratchContainerd.Place place = new ScratchContainerd.Place(
                paths.containerd(),
                ContainerdPaths.STATE,
                new RegistryMirrors(paths.node()).directory(),
                UnaryOperator.identity());
        try (CriChannel containerd = CriChannel.open(ContainerdPaths.SOCKET)) {
            ContentCheck check = ContentCheck.inScratch(
                    containerd, () -> ScratchContainerd.start(place), () -> DiskHeadroom.of(root));
            ImageView image =
                    new CriRuntime(containerd).image(ZONE + "/shop/web").orElseThrow();
            assertThat(image.digests()).anyMatch(name -> name.startsWith(ZONE + "/shop/web@"));
            check.require(EXTERNAL + "/shop/web", loginOf("shop"), image.id());
            assertThatThrownBy(() -> check.require(EXTERNAL + "/thief/manifest", loginOf("thief"), image.id()))
                    .hasMessageContaining("must serve every part");
        }
    }

    private static AuthConfig loginOf(String project) {
        return AuthConfig.newBuilder()
                .setUsername(project)
                .setPassword("secret")
                .build();
    }

    /** The first layer fits, and the second would take the disk into its reserve. */
    private void imageThatOutgrowsTheDiskIsStoppedAndRemoved() throws IOException {
        File disk = paths.containerd().toFile();
        long freeBytes = disk.getUsableSpace();
        publish("films/huge", "huge", layer("fits", "truncate -s 200M"), layer("huge", "truncate -s 1200M"));
        assertThatThrownBy(() -> pull(EXTERNAL + "/films/huge")).hasMessageContaining("less than 512 MiB left");
        assertThat(disk.getUsableSpace()).isGreaterThan(DiskReserve.MIN_BYTES);
        await().untilAsserted(() -> assertThat(disk.getUsableSpace()).isGreaterThan(freeBytes - (1 << 20)));

        publish("films/many", "many", layer("many", "mkdir many; seq -f many/%g 30000 | xargs touch"));
        assertThatThrownBy(() -> pull(EXTERNAL + "/films/many")).hasMessageContaining("fewer than 20000 inodes left");
        await().untilAsserted(() -> assertThat(
                        Libc.fileSystemUse(paths.containerd()).inodes().free())
                .isGreaterThan(29_000));

        Path filler = paths.containerd().resolve("filler");
        shell("fallocate -l 1G " + filler);
        assertThat(downloadsFor("blog/web")).isEmpty();
        Files.delete(filler);
    }

    /** The first words show that the node's containerd had accepted the image. */
    private void assertRefused(String image, String cause) {
        assertThatThrownBy(() -> pull(image)).hasMessageContainingAll("could not be verified", cause);
        assertThat(new CriRuntime(proxy).image(image)).isEmpty();
    }

    private List<String> downloadsFor(String repository) {
        awaitDiscardedLayers();
        downloads.clear();
        String id = pull(ZONE + "/" + repository);
        assertThat(new CriRuntime(proxy).image(ZONE + "/" + repository).map(ImageView::id))
                .contains(id);
        return downloads;
    }

    private void awaitDiscardedLayers() {
        Path blobs = paths.containerd().resolve("io.containerd.content.v1.content/blobs");
        await().until(() -> Command.attempt(List.of("grep", "-rLE", "rootfs|schemaVersion", blobs.toString()))
                .output()
                .isEmpty());
    }

    private String pull(String image) {
        return pull(new CriRuntime(proxy), image);
    }

    private static String pull(CriRuntime runtime, String image) {
        String project = image.split("/", -1)[1];
        return runtime.pull(
                image,
                loginOf(project),
                PodSandboxConfig.newBuilder()
                        .setMetadata(PodSandboxMetadata.newBuilder().setNamespace(project))
                        .build());
    }

    private Daemon startProxy() {
        Daemon daemon = ImageService.start(paths, ZONE, () -> {
            scratchStarts.incrementAndGet();
            return ScratchContainerd.start(paths, System.getenv("PATH"));
        });
        await().ignoreExceptions().untilAsserted(() -> {
            proxy.forgetFailure();
            new CriRuntime(proxy).images();
        });
        return daemon;
    }

    private void startRegistry() throws IOException {
        shell("ip address add 192.168.7.2 dev lo; ip address add 192.168.7.3 dev lo");
        for (String host : List.of(ZONE, EXTERNAL)) {
            PrivateFile.write(
                    new RegistryMirrors(paths.node()).directory().resolve(host + "/hosts.toml"),
                    "server = \"http://" + ZONE + "\"\n[host]\n");
        }
        SmallHttpServer.at(new InetSocketAddress(5000))
                .start(Map.of(
                        "/",
                        exchange -> exchange.getRequestHeaders().containsKey("Authorization")
                                ? pages.getOrDefault(exchange.getRequestURI().getPath(), () -> Response.empty(404))
                                        .get()
                                : Response.of(401, Map.of("WWW-Authenticate", "Basic realm=\"test\""), new byte[0])));
    }

    private Layer layer(String name) throws IOException {
        return layer(name, "echo " + name + " >");
    }

    /** The command gets the name of the layer's file or folder, and creates it. */
    private Layer layer(String name, String command) throws IOException {
        shell("cd %1$s; %3$s %2$s; tar cf %2$s.tar %2$s; gzip < %2$s.tar > %2$s.tgz".formatted(root, name, command));
        Path file = root.resolve(name + ".tgz");
        return new Layer(name, file, "sha256:" + Sha256.of(file), "sha256:" + Sha256.of(root.resolve(name + ".tar")));
    }

    private Layer forged(Layer wanted) throws IOException {
        Layer own = layer("forged");
        return new Layer(own.name(), own.file(), own.digest(), wanted.diffId());
    }

    /** Returns the digest of the configuration. */
    private String publish(String repository, String author, Layer... layers) throws IOException {
        String prefix = "/v2/" + repository;
        ObjectNode config =
                Json.object().put("architecture", "amd64").put("os", "linux").put("author", author);
        var diffIds = config.putObject("rootfs").put("type", "layers").putArray("diff_ids");
        ObjectNode manifest = Json.object().put("schemaVersion", 2);
        var descriptors = manifest.putArray("layers");
        for (Layer layer : layers) {
            byte[] content = Files.readAllBytes(layer.file());
            diffIds.add(layer.diffId());
            descriptors
                    .addObject()
                    .put("mediaType", "application/vnd.oci.image.layer.v1.tar+gzip")
                    .put("digest", layer.digest())
                    .put("size", content.length);
            pages.put(prefix + "/blobs/" + layer.digest(), () -> {
                downloads.add(layer.name());
                return Response.of(200, Map.of(), content);
            });
        }
        String id = "sha256:" + Sha256.of(Json.text(config));
        manifest.putObject("config")
                .put("mediaType", "application/vnd.oci.image.config.v1+json")
                .put("digest", id)
                .put("size", Json.bytes(config).length);
        pages.put(prefix + "/blobs/" + id, () -> Response.json(200, Json.text(config)));
        for (String reference : List.of("latest", "sha256:" + Sha256.of(Json.text(manifest)))) {
            pages.put(
                    prefix + "/manifests/" + reference,
                    () -> Response.of(
                            200,
                            Map.of("Content-Type", "application/vnd.oci.image.manifest.v1+json"),
                            Json.bytes(manifest)));
        }
        return id;
    }
}
