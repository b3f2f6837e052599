// SPDX-License-Identifier: Apache-2.0
package net.statemesh.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static net.statemesh.s3.TestConnection.ACCESS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.time.Duration;
import net.statemesh.s3.ScriptedStore.Request;
import net.statemesh.s3.ScriptedStore.Response;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryTest {
    @AutoClose
    private final ScriptedStore store = new ScriptedStore();

    private final TestConnection connection = new TestConnection();

    @AutoClose
    private S3Folder folder;

    @BeforeEach
    void openFolder() throws IOException {
        folder = connection.open(store, ACCESS);
    }

    @ParameterizedTest
    @CsvSource({
        "408, Timeout",
        "429, TooManyRequests",
        "500, InternalError",
        "502, BadGateway",
        "503, SlowDown",
        "504, GatewayTimeout",
        "400, RequestTimeout",
        "400, IncompleteBody",
        "400, Throttling",
        "409, OperationAborted"
    })
    void uploadIsRepeatedInFullAfterATransientError(int status, String code) throws IOException {
        store.respond(ScriptedStore.error(status, code), ScriptedStore.ok(""));

        folder.put("one", "content".getBytes(UTF_8));

        assertThat(store.requests).extracting(Request::body).containsExactly("content", "content");
    }

    /** The pauses are random, so the bounds are the sums of the shortest and of the longest ones. */
    @ParameterizedTest
    @CsvSource({"500, check its health, 10, 22", "503, throttling, 105, 211"})
    void attemptsEndAtTheLimit(int status, String advice, int minSeconds, int maxSeconds) {
        store.respond(ScriptedStore.error(status, "Failed"));

        S3Failure failure = catchThrowableOfType(S3Failure.class, () -> folder.get("one", 1));

        assertThat(failure).hasMessageContainingAll(advice, S3Connection.MAX_ATTEMPTS + " attempts");
        assertThat(failure.isTransient()).isTrue();
        assertThat(store.requests).hasSize(S3Connection.MAX_ATTEMPTS);
        assertThat(connection.pauses.stream().reduce(Duration.ZERO, Duration::plus))
                .isBetween(Duration.ofSeconds(minSeconds), Duration.ofSeconds(maxSeconds));
    }

    @Test
    void subclassSetsItsOwnLimit() throws IOException {
        store.respond(ScriptedStore.error(500, "InternalError"));
        TestConnection limited = new TestConnection() {
            @Override
            protected int maxAttempts() {
                return 3;
            }
        };

        try (S3Folder other = limited.open(store, ACCESS)) {
            assertThatIOException().isThrownBy(() -> other.delete("one")).withMessageContaining("in 3 attempts");
        }
        assertThat(store.requests).hasSize(3);
    }

    /** The SDK's circuit breaker would stop retrying after at most 100 failed attempts. */
    @Test
    void earlierFailuresDoNotReduceTheAttemptsOfLaterRequests() {
        store.respond(ScriptedStore.error(500, "InternalError"));

        for (int i = 0; i < 10; i++) {
            assertThatIOException().isThrownBy(() -> folder.delete("one"));
        }

        assertThat(store.requests).hasSize(10 * S3Connection.MAX_ATTEMPTS);
    }

    @Test
    void responseThatEndsEarlyIsRequestedAgain() throws IOException {
        Response truncated = exchange -> {
            exchange.sendResponseHeaders(200, "content".length());
            exchange.getResponseBody().write("con".getBytes(UTF_8));
            exchange.getResponseBody().flush();
            ScriptedStore.hangUp().send(exchange);
        };
        store.respond(truncated, ScriptedStore.ok("content"));

        assertThat(folder.get("one", 100)).hasValue("content".getBytes(UTF_8));
        assertThat(store.requests).hasSize(2);
    }

    @Test
    void storeThatHangsUpIsRetriedAndThenReportedWithoutAStatus() {
        store.respond(ScriptedStore.hangUp());

        S3Failure failure = catchThrowableOfType(S3Failure.class, () -> folder.get("one", 1));

        assertThat(failure)
                .hasMessageContainingAll(store.url(), "did not respond to a request to read one", "host and port")
                .hasMessageNotContainingAny("SDK", "Unable to execute");
        assertThat(failure.status()).isZero();
        assertThat(failure.isTransient()).isTrue();
        assertThat(connection.pauses).hasSize(S3Connection.MAX_ATTEMPTS - 1);
    }
}
