// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.relay;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import net.statemesh.bridge.route.Attestation;
import net.statemesh.bridge.route.Policy;
import net.statemesh.bridge.route.Route;
import net.statemesh.bridge.route.TransferId;
import net.statemesh.evm.type.Word;
import net.statemesh.machine.BoundedHttpClient;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Json;

/**
 * The attesters' HTTP API. Requests run in parallel with limits on time and size, so a slow or hostile attester cannot
 * hold up a quorum.
 */
public final class HttpAttesters implements Attesters, AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final long POLL_MILLIS = 500;
    private static final int MAX_RESPONSE_BYTES = 8_192;

    /** The response of {@code /readyz}, and of failed requests. */
    public record Health(List<String> problems) {}

    private final List<Policy.Member> members;
    private final BoundedHttpClient http = new BoundedHttpClient(options -> options);

    public HttpAttesters(Route route) {
        members = route.policy().attesters();
    }

    @Override
    public void collect(TransferId id, Predicate<Attestation> isEnough) {
        BlockingQueue<Optional<Attestation>> responses = new ArrayBlockingQueue<>(members.size());
        CountDownLatch unanswered = new CountDownLatch(members.size());
        AtomicBoolean wanted = new AtomicBoolean(true);
        members.forEach(member -> Thread.startVirtualThread(() -> responses.add(poll(member, id, unanswered, wanted))));
        try {
            for (int i = 0; i < members.size(); i++) {
                if (responses.take().filter(isEnough).isPresent()) {
                    return;
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            wanted.set(false);
        }
    }

    /**
     * Asks again while another attester's first request is open, so that a silent attester delays no signature until
     * the timeout.
     */
    private Optional<Attestation> poll(
            Policy.Member member, TransferId id, CountDownLatch unanswered, AtomicBoolean wanted) {
        Optional<Attestation> response = attestation(member, id);
        unanswered.countDown();
        try {
            while (response.isEmpty() && !unanswered.await(POLL_MILLIS, TimeUnit.MILLISECONDS) && wanted.get()) {
                response = attestation(member, id);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return response;
    }

    private Optional<Attestation> attestation(Policy.Member member, TransferId id) {
        return request(member, "/v1/transfers/" + id, HttpRequest.newBuilder(), Attestation.class);
    }

    /** Empty if the attester is healthy. The text is safe to print. */
    public List<String> problems(Policy.Member member) {
        return request(member, "/readyz", HttpRequest.newBuilder(), Health.class)
                .map(health -> health.problems().stream()
                        .map(text -> text.replaceAll("\\P{Print}", "?"))
                        .toList())
                .orElse(List.of("It does not respond."));
    }

    /**
     * Asks an attester to pay the gas of a signed withdrawal, and returns the transaction that it claims to have sent.
     */
    public Optional<Word> sponsor(Policy.Member member, Call withdrawal) {
        return request(
                member,
                "/v1/withdrawals",
                HttpRequest.newBuilder()
                        .POST(HttpRequest.BodyPublishers.ofString(
                                Json.tree(withdrawal.input()).toString())),
                Word.class);
    }

    private <T> Optional<T> request(Policy.Member member, String path, HttpRequest.Builder request, Class<T> type) {
        try {
            request.uri(URI.create(member.url() + path));
            byte[] body =
                    http.send(request.build(), MAX_RESPONSE_BYTES, TIMEOUT).body();
            return Optional.of(Json.parse("The response", new String(body, StandardCharsets.UTF_8), type));
        } catch (IOException | RuntimeException _) {
            return Optional.empty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        http.close();
    }
}
