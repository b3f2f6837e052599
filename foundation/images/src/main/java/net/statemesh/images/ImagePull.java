// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.statemesh.api.error.StateMeshException;

/**
 * Downloads an image from one repository (OCI distribution specification, Pulling manifests and Pulling blobs). Layer
 * files already in the folder are trusted, and diff IDs are not verified. Only one pull may use a folder at a time.
 */
record ImagePull(RegistryHttp http, RegistryExchange exchange, ImageReference repository) {
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(60);
    private static final int MAX_LAYERS = 128;
    private static final String MANIFEST_TYPES = String.join(
            ", ",
            OciJson.MANIFEST_TYPE,
            "application/vnd.oci.image.index.v1+json",
            "application/vnd.docker.distribution.manifest.v2+json",
            "application/vnd.docker.distribution.manifest.list.v2+json");

    LayeredImage pull(String version, Path folder) throws IOException {
        JsonNode manifest = manifest(document("manifests/", version));
        JsonNode layers = manifest.path("layers");
        JsonNode config = config(manifest);
        JsonNode diffIds = config.at("/rootfs/diff_ids");
        if (!config.isObject() || layers.size() != diffIds.size() || layers.size() > MAX_LAYERS) {
            throw unusable("is not a container image with at most " + MAX_LAYERS + " layers");
        }
        List<LayeredImage.LayerFile> files = new ArrayList<>();
        for (int i = 0; i < layers.size(); i++) {
            files.add(layer(layers.get(i), new Digest(diffIds.get(i).asText()), folder));
        }
        return new LayeredImage((ObjectNode) config, files);
    }

    ImageSummary summary(String version) {
        byte[] named = content("manifests/", version);
        JsonNode volumes = config(manifest(RegistryExchange.json(named))).at("/config/Volumes");
        return new ImageSummary(
                Digest.of(named),
                volumes.propertyStream().map(Map.Entry::getKey).toList());
    }

    private JsonNode manifest(JsonNode manifestOrIndex) {
        return manifestOrIndex.has("manifests")
                ? document("manifests/", forThisMachine(manifestOrIndex).value())
                : manifestOrIndex;
    }

    private JsonNode config(JsonNode manifest) {
        return document("blobs/", new Digest(manifest.at("/config/digest").asText()).value());
    }

    private Digest forThisMachine(JsonNode index) {
        return index.path("manifests")
                .valueStream()
                .filter(entry -> entry.at("/platform/os").asText().equals("linux")
                        && entry.at("/platform/architecture").asText().equals(LayeredImage.ARCHITECTURE))
                .map(entry -> new Digest(entry.path("digest").asText()))
                .findFirst()
                .orElseThrow(() -> unusable("has no variant for linux/" + LayeredImage.ARCHITECTURE));
    }

    private JsonNode document(String kind, String version) {
        return RegistryExchange.json(content(kind, version));
    }

    private byte[] content(String kind, String version) {
        HttpResponse<byte[]> response = exchange.send(repository, () -> request(kind + version));
        exchange.expect(repository, response, 200);
        if (version.contains(":")) {
            verify(new Digest(version), Digest.of(response.body()));
        }
        return response.body();
    }

    private LayeredImage.LayerFile layer(JsonNode descriptor, Digest diffId, Path folder) throws IOException {
        String type = descriptor.path("mediaType").asText();
        if (!type.endsWith("gzip")) {
            throw unusable("has a layer of type '" + type + "', and only gzip is accepted");
        }
        Digest digest = new Digest(descriptor.path("digest").asText());
        long sizeBytes = descriptor.path("size").asLong();
        Path file = folder.resolve(digest.value().replace(':', '-'));
        if (!Files.exists(file)) {
            Path partial = folder.resolve("partial");
            exchange.expect(
                    repository,
                    exchange.attempt(repository, () -> http.download(request("blobs/" + digest), partial, sizeBytes)),
                    200);
            MessageDigest sha256 = Digest.sha256();
            try (InputStream content = new DigestInputStream(Files.newInputStream(partial), sha256)) {
                content.transferTo(OutputStream.nullOutputStream());
            }
            verify(digest, Digest.finish(sha256));
            Files.move(partial, file);
        }
        return new LayeredImage.LayerFile(file, digest, diffId, sizeBytes);
    }

    private HttpRequest request(String path) {
        return HttpRequest.newBuilder(http.root().resolve(repository.repository() + "/" + path))
                .timeout(RESPONSE_TIMEOUT)
                .header("Accept", MANIFEST_TYPES)
                .build();
    }

    private void verify(Digest expected, Digest actual) {
        if (!expected.equals(actual)) {
            throw unusable("has content that does not match its digest " + expected);
        }
    }

    private StateMeshException unusable(String problem) {
        return new StateMeshException(
                ImageErrors.INVALID,
                "The image " + http.root().getAuthority() + "/" + repository.repository() + " " + problem + ".",
                "use another image");
    }
}
