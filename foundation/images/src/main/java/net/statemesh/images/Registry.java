// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.NativeCryptography;
import org.jspecify.annotations.Nullable;

/**
 * A blocking client for one OCI registry (OCI distribution specification 1.0). Uploads are content-addressed and the
 * tag moves last, so a failed push exposes no partial image and can be repeated. It keeps only one token, so operations
 * should not overlap.
 */
public final class Registry implements AutoCloseable {
    /** The {@code service} in the challenges of a zone's own registry. */
    public static final String ZONE_SERVICE = "statemesh-registry";

    private static final Duration METADATA_TIMEOUT = Duration.ofSeconds(30);

    private final String hostAndPort;
    private final RegistryHttp http;
    private final RegistryExchange exchange;
    private final RegistryBlobs blobs;

    Registry(String hostAndPort, @Nullable SSLContext tls, RegistryExchange.Pause pause) {
        this(hostAndPort, tls, null, pause);
    }

    private Registry(
            String hostAndPort, @Nullable SSLContext tls, @Nullable String apiToken, RegistryExchange.Pause pause) {
        this(hostAndPort, new RegistryHttp(hostAndPort, tls, apiToken), pause);
    }

    private Registry(String hostAndPort, RegistryHttp http, RegistryExchange.Pause pause) {
        this.hostAndPort = hostAndPort;
        this.http = http;
        this.exchange = new RegistryExchange(http, hostAndPort, pause);
        this.blobs = new RegistryBlobs(http, exchange);
    }

    /** Connects over HTTPS. {@code tls} trusts the registry's CA and holds the client certificate. */
    public static Registry secure(String hostAndPort, SSLContext tls) {
        return new Registry(hostAndPort, tls, TimeUnit.MILLISECONDS::sleep);
    }

    /** Connects over HTTPS with an optional API token, which is sent only to the zone's token service. */
    public static Registry secure(String hostAndPort, SSLContext tls, @Nullable String apiToken) {
        return new Registry(hostAndPort, tls, apiToken, TimeUnit.MILLISECONDS::sleep);
    }

    /** For public images. It presents no credentials, so {@code tls} must have no client certificate. */
    public static Registry anonymous(String hostAndPort, SSLContext tls) {
        return new Registry(
                hostAndPort,
                new RegistryHttp(hostAndPort, tls, null, new TokenSource.Anonymous(), null),
                TimeUnit.MILLISECONDS::sleep);
    }

    /** For private images of another registry. {@code basic} is {@code USER:PASSWORD} in Base64. */
    public static Registry withLogin(String hostAndPort, SSLContext tls, String basic) {
        return new Registry(
                hostAndPort,
                new RegistryHttp(hostAndPort, tls, null, new TokenSource.Login(basic), null),
                TimeUnit.MILLISECONDS::sleep);
    }

    /**
     * A zone's registry, for a client that has no credentials of the zone.
     *
     * @param tokens returns a registry token for a scope such as {@code repository:shop/web:pull}
     * @param proxy an HTTP proxy; null to connect directly
     */
    public static Registry delegated(
            String hostAndPort, SSLContext tls, UnaryOperator<String> tokens, @Nullable InetSocketAddress proxy) {
        return new Registry(
                hostAndPort,
                new RegistryHttp(hostAndPort, tls, null, new TokenSource.Delegated(tokens), proxy),
                TimeUnit.MILLISECONDS::sleep);
    }

    /** Returns a short-lived token of the zone's registry that is valid for one repository only. */
    public String token(String repository, boolean push) {
        ImageReference target = new ImageReference(repository, "latest");
        String scope = "repository:" + repository + (push ? ":pull,push" : ":pull");
        HttpResponse<byte[]> issued = exchange.attempt(target, () -> {
            BearerChallenge service =
                    http.zoneChallenge().orElseThrow(() -> new IOException("it has no token service of the zone"));
            return http.requestToken(new BearerChallenge(service.realm(), service.service(), scope));
        });
        exchange.expect(target, issued, 200);
        return RegistryHttp.tokenIn(issued);
    }

    /**
     * Downloads the image for this machine's architecture and verifies the digests of what it downloads.
     *
     * @param version a tag or a digest, which the caller validates
     * @param folder holds the layers, named by their digests; those that it has are not downloaded
     */
    public LayeredImage pull(String repository, String version, Path folder) throws IOException {
        return new ImagePull(http, exchange, new ImageReference(repository, "latest")).pull(version, folder);
    }

    /** Describes the image that a tag or a digest names. */
    public ImageSummary summary(String repository, String version) {
        ImageReference target = new ImageReference(repository, version.contains(":") ? "latest" : version);
        return new ImagePull(http, exchange, target)
                .summary(version.contains(":") ? new Digest(version).value() : version);
    }

    /** Uploads the layers that are missing, then points the tag at the image. */
    public Digest push(LayeredImage image, String reference) {
        ImageReference target = ImageReference.parse(reference);
        byte[] config = image.config().toString().getBytes(StandardCharsets.UTF_8);
        return publish(target, () -> {
            List<LayerDescriptor> layers = new ArrayList<>();
            for (LayeredImage.LayerFile layer : image.layers()) {
                blobs.ensure(target, layer.digest(), layer.sizeBytes(), () -> content(layer.file()));
                layers.add(layer.descriptor());
            }
            ensureConfig(target, config);
            return OciJson.manifest(config, layers);
        });
    }

    /**
     * Whether this is a zone's own registry, which accepts API tokens. False also if it cannot be reached or verified.
     */
    public boolean acceptsApiTokens() {
        try {
            return http.zoneChallenge().isPresent();
        } catch (IOException _) {
            return false;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Connects without TLS, for tests on loopback. */
    public static Registry plain(String hostAndPort) {
        return new Registry(hostAndPort, (SSLContext) null, TimeUnit.MILLISECONDS::sleep);
    }

    /** Returns the immutable reference that nodes pull: {@code host:port/repository@sha256:…}. */
    public String pullName(ImageReference reference, Digest digest) {
        return hostAndPort + "/" + reference.repository() + "@" + digest;
    }

    /** Uploads what is missing, then points the tag at the image. */
    public Digest push(OciImage image, String reference) {
        ImageReference target = ImageReference.parse(reference);
        return publish(target, () -> {
            for (Layer layer : image.layers()) {
                blobs.ensure(target, layer.digest(), layer.sizeBytes(), () -> content(layer.file()));
            }
            ensureConfig(target, image.config());
            return image.manifest();
        });
    }

    /**
     * Packs and uploads an image layer by layer, without temporary files. It skips layers that the tag's current image
     * already has.
     */
    public SentImage send(ImageBuilder image, String reference, SentImage.Progress progress) {
        ImageReference target = ImageReference.parse(reference);
        NativeCryptography.prepareFor(image.sizeBytes());
        LayerwisePush push = new LayerwisePush(blobs, target, progress);
        manifest(reference).ifPresent(push::learn);
        List<LayerDescriptor> layers = new ArrayList<>();
        Digest digest = publish(target, () -> {
            layers.clear();
            layers.addAll(push.ensure(image.layers()));
            byte[] config = OciJson.config(image, layers);
            ensureConfig(target, config);
            return OciJson.manifest(config, layers);
        });
        return new SentImage(
                digest, layers.stream().mapToLong(LayerDescriptor::sizeBytes).sum());
    }

    /** Returns the digest of a tag, or empty if the tag does not exist. */
    public Optional<Digest> resolve(String reference) {
        return manifest(reference).map(Digest::of);
    }

    /** Returns the stored manifest, or empty if the tag does not exist. */
    public Optional<byte[]> manifest(String reference) {
        ImageReference target = ImageReference.parse(reference);
        HttpResponse<byte[]> answer = get(target, "manifests/" + target.tag());
        if (answer.statusCode() == 404) {
            return Optional.empty();
        }
        exchange.expect(target, answer, 200);
        return Optional.of(answer.body());
    }

    /** Returns up to {@value RegistryExchange#MAX_TAGS} sorted tags, or none if the repository does not exist. */
    public List<String> tags(String repository) {
        ImageReference target = new ImageReference(repository, "latest");
        HttpResponse<byte[]> answer = get(target, "tags/list?n=" + RegistryExchange.MAX_TAGS);
        if (answer.statusCode() == 404) {
            return List.of();
        }
        exchange.expect(target, answer, 200);
        List<String> tags = new ArrayList<>();
        RegistryExchange.json(answer.body()).path("tags").forEach(tag -> tags.add(tag.asText()));
        tags.sort(null);
        return List.copyOf(tags);
    }

    /**
     * Points the tag at a manifest.
     *
     * @param blobsThenManifest uploads the blobs and returns the manifest; it runs once more if garbage collection
     *     has removed a blob meanwhile
     */
    private Digest publish(ImageReference target, Supplier<byte[]> blobsThenManifest) {
        for (boolean isLast : new boolean[] {false, true}) {
            byte[] manifest = blobsThenManifest.get();
            HttpResponse<byte[]> answer = exchange.send(
                    target,
                    () -> HttpRequest.newBuilder(at(target, "manifests/" + target.tag()))
                            .timeout(METADATA_TIMEOUT)
                            .header("Content-Type", OciJson.MANIFEST_TYPE)
                            .PUT(BodyPublishers.ofByteArray(manifest))
                            .build());
            if (isLast || !RegistryExchange.lacksBlobs(answer)) {
                exchange.expect(target, answer, 201);
                return Digest.of(manifest);
            }
        }
        throw new IllegalStateException("the last attempt returns or throws");
    }

    private void ensureConfig(ImageReference target, byte[] config) {
        blobs.ensure(target, Digest.of(config), config.length, () -> BodyPublishers.ofByteArray(config));
    }

    private HttpResponse<byte[]> get(ImageReference target, String path) {
        return exchange.send(
                target,
                () -> HttpRequest.newBuilder(at(target, path))
                        .timeout(METADATA_TIMEOUT)
                        .header("Accept", OciJson.MANIFEST_TYPE + ", application/json")
                        .build());
    }

    private URI at(ImageReference target, String path) {
        return http.root().resolve(target.repository() + "/" + path);
    }

    private static BodyPublisher content(Path file) {
        try {
            return BodyPublishers.ofFile(file);
        } catch (FileNotFoundException e) {
            throw new StateMeshException(
                    ImageErrors.FOLDER,
                    "The packed layer '" + file + "' no longer exists.",
                    List.of(),
                    List.of("try again"),
                    e);
        }
    }

    /** Also aborts a hanging upload. */
    @Override
    public void close() {
        http.close();
    }
}
