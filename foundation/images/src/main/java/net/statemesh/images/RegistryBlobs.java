// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import net.statemesh.api.error.StateMeshException;

/**
 * Uploads and reads blobs (OCI distribution specification, Pushing blobs). An upload location is valid for one attempt,
 * so each retry starts a new upload.
 */
final class RegistryBlobs {
    private static final Duration METADATA_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration UPLOAD_TIMEOUT = Duration.ofMinutes(10);
    private static final long SLOWEST_BYTES_PER_SECOND = 1 << 20;
    private static final String CONTENT_TYPE = "application/octet-stream";
    private static final int ACCEPTED = 202;

    private final RegistryHttp http;
    private final RegistryExchange exchange;

    RegistryBlobs(RegistryHttp http, RegistryExchange exchange) {
        this.http = http;
        this.exchange = exchange;
    }

    boolean has(ImageReference target, Digest digest) {
        HttpResponse<byte[]> answer = exchange.send(
                target,
                () -> HttpRequest.newBuilder(at(target, digest.value()))
                        .timeout(METADATA_TIMEOUT)
                        .HEAD()
                        .build());
        if (answer.statusCode() == 404) {
            return false;
        }
        exchange.expect(target, answer, 200);
        return true;
    }

    /** Reads a small blob into memory. Returns empty unless the registry serves it. */
    Optional<byte[]> read(ImageReference target, Digest digest) {
        HttpResponse<byte[]> answer = exchange.send(
                target,
                () -> HttpRequest.newBuilder(at(target, digest.value()))
                        .timeout(METADATA_TIMEOUT)
                        .build());
        return answer.statusCode() == 200 ? Optional.of(answer.body()) : Optional.empty();
    }

    /** Uploads the blob unless the registry has it. */
    void ensure(ImageReference target, Digest digest, long sizeBytes, Supplier<BodyPublisher> content) {
        if (has(target, digest)) {
            return;
        }
        HttpResponse<byte[]> answer = exchange.attempt(target, () -> {
            HttpResponse<byte[]> opened = http.send(opening(target));
            return opened.statusCode() == ACCEPTED
                    ? http.send(finishing(opened, digest, timeout(sizeBytes), content.get()))
                    : opened;
        });
        exchange.expect(target, answer, 201);
    }

    /** Packs a layer while uploading it. Its digest is known only at the end. */
    LayerDescriptor stream(ImageReference target, LayerContents contents, LongConsumer progress) {
        AtomicReference<LayerDescriptor> sent = new AtomicReference<>();
        HttpResponse<byte[]> answer = exchange.attempt(target, () -> {
            HttpResponse<byte[]> opened = http.send(opening(target));
            if (opened.statusCode() != ACCEPTED) {
                return opened;
            }
            try (LayerStream layer = new LayerStream(contents, progress)) {
                HttpResponse<byte[]> taken = http.send(HttpRequest.newBuilder(location(opened))
                        .timeout(timeout(contents.sizeBytes()))
                        .header("Content-Type", CONTENT_TYPE)
                        .method("PATCH", BodyPublishers.ofInputStream(layer::packed))
                        .build());
                if (taken.statusCode() != ACCEPTED) {
                    return taken;
                }
                LayerDescriptor packed = descriptor(layer);
                sent.set(packed);
                return http.send(finishing(taken, packed.digest(), METADATA_TIMEOUT, BodyPublishers.noBody()));
            }
        });
        exchange.expect(target, answer, 201);
        return Objects.requireNonNull(sent.get());
    }

    private static LayerDescriptor descriptor(LayerStream layer) throws InterruptedException {
        try {
            return layer.descriptor();
        } catch (IOException e) {
            throw LayerPacking.failed("sent to the registry", e);
        }
    }

    private HttpRequest opening(ImageReference target) {
        return HttpRequest.newBuilder(at(target, "uploads/"))
                .timeout(METADATA_TIMEOUT)
                .POST(BodyPublishers.noBody())
                .build();
    }

    private HttpRequest finishing(HttpResponse<byte[]> before, Digest digest, Duration timeout, BodyPublisher content) {
        URI location = location(before);
        String separator = location.getRawQuery() == null ? "?" : "&";
        return HttpRequest.newBuilder(URI.create(location + separator + "digest=" + digest))
                .timeout(timeout)
                .header("Content-Type", CONTENT_TYPE)
                .PUT(content)
                .build();
    }

    private URI location(HttpResponse<byte[]> answer) {
        return RegistryHttp.location(answer)
                .orElseThrow(() -> new StateMeshException(
                        ImageErrors.REGISTRY_REFUSED,
                        "Registry " + http.root().getAuthority()
                                + " opened an upload but did not say where to send it.",
                        List.of(answer.headers()
                                .firstValue("Location")
                                .map(location -> "Location: " + location + " would leave HTTPS")
                                .orElse("the Location header is missing")),
                        List.of("check that " + http.root().getAuthority() + " is an OCI registry")));
    }

    private static Duration timeout(long sizeBytes) {
        return UPLOAD_TIMEOUT.plusSeconds(sizeBytes / SLOWEST_BYTES_PER_SECOND);
    }

    private URI at(ImageReference target, String path) {
        return http.root().resolve(target.repository() + "/blobs/" + path);
    }
}
