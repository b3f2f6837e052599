// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import net.statemesh.api.application.ImagePins;
import net.statemesh.api.application.Mounts;
import net.statemesh.cli.client.ClientTls;
import net.statemesh.images.Digest;
import net.statemesh.machine.Sha256;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What a deploy learns from the zone's registry before it writes anything. */
class RegistryImagesTest extends SourcesFixture {
    private static final Map<String, byte[]> DOCUMENTS = new ConcurrentHashMap<>();
    private static HttpsServer registry;
    private static String address;

    @BeforeAll
    static void listen() throws Exception {
        registry = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        registry.setHttpsConfigurator(new HttpsConfigurator(ClientTls.context(
                null, Files.readString(folder.resolve("server.crt")), Files.readString(folder.resolve("server.key")))));
        registry.createContext("/v2/", request -> {
            byte[] body = DOCUMENTS.get(request.getRequestURI().getPath().replaceFirst(".*/", ""));
            request.sendResponseHeaders(200, body.length);
            request.getResponseBody().write(body);
            request.close();
        });
        registry.start();
        address = "127.0.0.1:" + registry.getAddress().getPort();
        useRegistry(address);
    }

    @AfterAll
    static void stopRegistry() {
        registry.stop(0);
    }

    @Test
    void declaredVolumeIsAddedWithoutANodeAndAManifestIsRefused() throws IOException {
        String image = address + "/default/table@" + push("table", "{\"Volumes\": {\"/var/lib/rows\": {}}}");

        assertThat(run("deploy", "pair", "--image", image, "--replicas", "2").err())
                .contains("VOLUME /var/lib/rows");
        String manifest = file("""
                {apiVersion: statemesh.net/v1alpha1, kind: Application, metadata: {name: pair},
                 spec: {containers: [{name: db, image: "%s"}]}}
                """.formatted(image));
        assertThat(run("deploy", "-f", manifest).err()).contains("add the path to spec.volumes");
        succeed("deploy", "table", "--image", image, "--no-wait");

        assertThat(succeed("apps", "list").out()).doesNotContain("pair");
        assertThat(stored("table").volumes()).extracting(Mounts.Volume::name).containsExactly("var-lib-rows");
    }

    @Test
    void composeFileFollowsATagOnceAfterEachMove() throws IOException {
        String image = address + "/default/moving:1";
        String compose = file("{name: stack, services: {web: {image: '" + image + "'}}}");
        push("1", "{}");
        succeed("deploy", "-f", compose);

        Digest moved = push("1", "{\"User\": \"1\"}");
        succeed("deploy", "-f", compose);

        assertThat(stored("web").annotations()).containsEntry(ImagePins.PULL + "web", image + "@" + moved);
        assertThat(succeed("deploy", "-f", compose).err()).contains("web  project default  unchanged");
    }

    private static Digest push(String tag, String config) {
        Digest manifest = store("{\"config\": {\"digest\": \"" + store("{\"config\": " + config + "}") + "\"}}");
        DOCUMENTS.put(tag, DOCUMENTS.get(manifest.value()));
        return manifest;
    }

    private static Digest store(String json) {
        byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
        Digest digest = new Digest("sha256:" + HexFormat.of().formatHex(Sha256.of(bytes)));
        DOCUMENTS.put(digest.value(), bytes);
        return digest;
    }
}
