// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import net.statemesh.objects.auth.RequestHead;
import net.statemesh.objects.declaration.Declaration;
import net.statemesh.objects.declaration.Status;
import net.statemesh.objects.http.Exchange;
import net.statemesh.objects.protocol.Hashes;
import net.statemesh.objects.protocol.Json;
import net.statemesh.objects.protocol.S3Exception;
import net.statemesh.objects.rules.BucketRules;
import net.statemesh.objects.store.Bucket;
import net.statemesh.objects.store.Space;
import net.statemesh.objects.store.Store;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The endpoints below {@code /_statemesh/}, with which a controller declares buckets and reads their usage. All but
 * {@code ready} need the token.
 */
final class AdminApi {
    static final String PREFIX = "/_statemesh/";

    private static final Logger LOG = LoggerFactory.getLogger(AdminApi.class);
    private static final int MIN_TOKEN_LENGTH = 32;

    private final Store store;
    private final DeclarationFile declarationFile;
    private final @Nullable Path tokenFile;

    AdminApi(Store store, DeclarationFile declarationFile, @Nullable Path tokenFile) {
        this.store = store;
        this.declarationFile = declarationFile;
        this.tokenFile = tokenFile;
    }

    /** In a virtual-hosted request, the same path is the key of an object. */
    boolean isAddressed(Exchange exchange) {
        return exchange.target().startsWith(PREFIX)
                && RequestHead.hostedBucket(
                                exchange.headers().get("host", ""),
                                store.buckets().declaration().domains())
                        == null;
    }

    void handle(Exchange exchange) throws IOException {
        String request = exchange.method() + " " + exchange.target().substring(PREFIX.length());
        try {
            if (request.equals("GET ready")) {
                say(
                        exchange,
                        store.failure().isDone() ? 503 : 200,
                        store.failure().isDone() ? "The database has failed." : "ready");
            } else if (!hasToken(exchange)) {
                say(exchange, 403, "The header X-Statemesh-Token is missing or wrong.");
            } else if (request.equals("GET status")) {
                respondWithStatus(exchange);
            } else if (request.equals("PUT declaration")) {
                declare(exchange);
            } else {
                say(exchange, 404, "The endpoints are GET ready, GET status and PUT declaration.");
            }
        } catch (S3Exception e) {
            say(exchange, e.error().status(), e.sentence());
        }
    }

    private void declare(Exchange exchange) throws IOException {
        Declaration declaration;
        try {
            declaration = Declaration.parse(exchange.body().readNBytes(Declaration.MAX_SIZE_BYTES + 1));
        } catch (IllegalArgumentException e) {
            say(exchange, 400, String.valueOf(e.getMessage()));
            return;
        }
        if (store.buckets().declare(declaration)) {
            respondWithStatus(exchange);
        } else {
            say(
                    exchange,
                    409,
                    "The generation is " + declaration.generation() + ", but "
                            + store.buckets().declaration().generation() + " is in force.");
        }
    }

    Status status() throws IOException {
        Space space = store.space();
        return new Status(
                store.buckets().declaration().generation(),
                declarationFile.error(),
                space.capacityBytes(),
                space.freeBytes(),
                space.wantedBytes(),
                store.buckets().usage().stream().map(this::withPolicy).toList());
    }

    private Status.Bucket withPolicy(Status.Bucket usage) {
        Optional<Bucket> active = Optional.ofNullable(store.buckets().find(usage.name()))
                .filter(_ -> usage.state() == Status.State.ACTIVE);
        boolean deniesMissingKey =
                active.flatMap(bucket -> store.buckets().document(bucket, BucketRules.Kind.POLICY)).stream()
                        .flatMap(PolicyPrincipals::denied)
                        .anyMatch(id -> store.buckets().key(id) == null);
        return new Status.Bucket(
                usage.name(),
                usage.uid(),
                usage.state(),
                usage.bytes(),
                usage.objects(),
                usage.requests(),
                active.isPresent() && store.buckets().allowsAnonymous(usage.name()),
                deniesMissingKey);
    }

    private void respondWithStatus(Exchange exchange) throws IOException {
        exchange.respond(200, "application/json", Json.write(status()));
    }

    private boolean hasToken(Exchange exchange) {
        String sent = exchange.headers().get("x-statemesh-token");
        if (tokenFile == null || sent == null) {
            return false;
        }
        try {
            String token = Files.readString(tokenFile).strip();
            return token.length() >= MIN_TOKEN_LENGTH && Hashes.isEqual(token, sent);
        } catch (IOException e) {
            LOG.warn("The admin token cannot be read: {}", e.toString());
            return false;
        }
    }

    private static void say(Exchange exchange, int status, String sentence) throws IOException {
        exchange.respond(status, "text/plain; charset=utf-8", (sentence + "\n").getBytes(UTF_8));
    }
}
