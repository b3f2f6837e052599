// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.Json;

/** Sends registry requests with bounded retries. Its errors name the registry, repository and status. */
final class RegistryExchange {
    static final int MAX_TAGS = 1000;
    static final List<String> DENIED_ADVICE = List.of(
            "statemesh projects list shows the projects that you can push to",
            "if your credentials were revoked or have expired, ask the zone administrator for new ones");
    static final List<String> UNREACHABLE_ADVICE = List.of("statemesh status", "statemesh logs registry");

    private static final int MAX_ATTEMPTS = 4;
    private static final int MAX_EVIDENCE_CHARS = 500;
    private static final Set<Integer> WORTH_RETRYING = Set.of(429, 500, 502, 503, 504);

    private final RegistryHttp http;
    private final String registry;
    private final Pause pause;

    /** One or more requests that must be retried together. */
    interface Attempt {
        HttpResponse<byte[]> run() throws IOException, InterruptedException;
    }

    interface Pause {
        void millis(long duration) throws InterruptedException;
    }

    RegistryExchange(RegistryHttp http, String registry, Pause pause) {
        this.http = http;
        this.registry = registry;
        this.pause = pause;
    }

    /** Calls {@code request} again for each attempt. */
    HttpResponse<byte[]> send(ImageReference target, Supplier<HttpRequest> request) {
        return attempt(target, () -> http.send(request.get()));
    }

    /**
     * Returns the first response that is not retryable, or else the last one. Callers check its status, usually with
     * {@link #expect}.
     */
    HttpResponse<byte[]> attempt(ImageReference target, Attempt requests) {
        RetryBackoff backoff = new RetryBackoff();
        for (int attempt = 1; ; attempt++) {
            long pauseMillis;
            try {
                HttpResponse<byte[]> answer = requests.run();
                boolean busy = RetryBackoff.asks(answer);
                if (!WORTH_RETRYING.contains(answer.statusCode()) || (!busy && attempt >= MAX_ATTEMPTS)) {
                    return answer;
                }
                pauseMillis = busy ? backoff.until(answer) : backoff.next();
                if (pauseMillis < 0) {
                    return answer;
                }
            } catch (IOException e) {
                if (attempt >= MAX_ATTEMPTS || e instanceof SSLException) {
                    throw unreachable(target, attempt, e);
                }
                pauseMillis = backoff.next();
            } catch (InterruptedException e) {
                throw interrupted(target, e);
            }
            pause(target, pauseMillis);
        }
    }

    void expect(ImageReference target, HttpResponse<byte[]> answer, int status) {
        if (answer.statusCode() == status) {
            return;
        }
        JsonNode error = Json.treeOrMissing(answer.body()).at("/errors/0");
        if (error.path("detail").asText().equals(ImageErrors.NO_SPACE.toString())) {
            throw new StateMeshException(
                    ImageErrors.NO_SPACE,
                    error.path("message").asText(),
                    "statemesh projects usage",
                    "statemesh projects prune-images",
                    "ask the zone administrator for more space");
        }
        boolean denied = answer.statusCode() == 401 || answer.statusCode() == 403;
        List<String> evidence = new ArrayList<>();
        evidence.add(answer.request().method() + " " + answer.request().uri().getPath());
        answer.headers().firstValue("Location").ifPresent(location -> evidence.add("Location: " + location));
        evidence.add(evidence(answer.body()));
        throw new StateMeshException(
                denied ? ImageErrors.REGISTRY_DENIED : ImageErrors.REGISTRY_REFUSED,
                "Registry " + registry + " returned status " + answer.statusCode() + " for " + target.repository()
                        + ".",
                evidence,
                denied ? DENIED_ADVICE : List.of("statemesh logs registry"));
    }

    /** Returns whether a manifest was rejected for a missing blob (distribution specification, error codes). */
    static boolean lacksBlobs(HttpResponse<byte[]> answer) {
        return answer.statusCode() >= 400 && evidence(answer.body()).startsWith("MANIFEST_BLOB_UNKNOWN");
    }

    static JsonNode json(byte[] body) {
        try {
            return Json.standard().readTree(body);
        } catch (IOException e) {
            throw new StateMeshException(
                    ImageErrors.REGISTRY_REFUSED,
                    "The registry's response is not JSON.",
                    List.of(evidence(body)),
                    List.of(),
                    e);
        }
    }

    /**
     * Returns the registry's error message (distribution specification, error codes), or else the start of the body.
     */
    private static String evidence(byte[] body) {
        JsonNode error = Json.treeOrMissing(body).path("errors").path(0);
        if (error.hasNonNull("message")) {
            return error.path("code").asText() + ": " + error.path("message").asText();
        }
        String text = new String(body, StandardCharsets.UTF_8);
        return text.length() > MAX_EVIDENCE_CHARS ? text.substring(0, MAX_EVIDENCE_CHARS) : text;
    }

    private void pause(ImageReference target, long millis) {
        try {
            pause.millis(millis);
        } catch (InterruptedException e) {
            throw interrupted(target, e);
        }
    }

    private StateMeshException unreachable(ImageReference target, int attempts, IOException cause) {
        return new StateMeshException(
                ImageErrors.REGISTRY_UNREACHABLE,
                "Registry " + registry + " is unreachable (" + target.repository() + ", " + attempts + " attempts).",
                List.of(cause.getMessage() == null ? cause.getClass().getSimpleName() : String.valueOf(cause)),
                UNREACHABLE_ADVICE,
                cause);
    }

    private StateMeshException interrupted(ImageReference target, InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new StateMeshException(
                ImageErrors.REGISTRY_UNREACHABLE,
                "Interrupted while talking to registry " + registry + " (" + target.repository() + ").",
                List.of(),
                List.of("run the command again"),
                cause);
    }
}
