// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import net.statemesh.api.error.StateMeshException;

/**
 * The router's limits and timeouts. A component that is 0 or absent takes the default in parentheses. Timeouts in
 * seconds are checked once a second. A route's rules can replace the body limit and the response and tunnel timeouts.
 *
 * @param maxHeadBytes start line and headers of a request or response (32 KiB)
 * @param maxHeaders header lines of one message (100)
 * @param maxRequestBodyBytes body of one request (1 GiB)
 * @param maxConnections concurrent connections per listener (16,384)
 * @param maxConnectionsPerAddress connections per client address, across all listeners; see
 *     {@code ConnectionLimits} for exceptions (1,024)
 * @param maxPendingConnects connection attempts in progress per replica and event loop (128)
 * @param maxIdlePerReplica pooled connections per replica and event loop (64)
 * @param maxStreams concurrent HTTP/2 or HTTP/3 streams per connection (128)
 * @param handshakeSeconds time to complete the TLS handshake (10)
 * @param headSeconds time to receive a request's headers (10)
 * @param keepAliveSeconds idle timeout of a client connection (75)
 * @param bodyIdleSeconds idle timeout of a request body (30)
 * @param bodyMinBytesPerSecond minimum average rate of a request body, after {@code bodyIdleSeconds} (128)
 * @param responseSeconds time from the end of the request to the response headers (60)
 * @param responseIdleSeconds idle timeout of a response body (300)
 * @param tunnelIdleSeconds idle timeout of a WebSocket, gRPC call or TCP relay (3,600)
 * @param connectMillis timeout of one connection attempt, after which another replica is tried (2,000)
 * @param reachSeconds total time to connect a request to any replica (10)
 * @param backIdleSeconds idle timeout of a pooled connection (30)
 * @param drainSeconds time for requests in flight to finish after their replica terminates (60)
 * @param accessLogBytes size at which the access log is rotated; one old file is kept (64 MiB)
 * @param maxCertificates certificates kept, in memory and on disk (4,096)
 * @param maxHeld requests held for one sleeping application; the total may be eight times this (1,024)
 * @param holdSeconds how long a request is held for a sleeping application (120)
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record Limits(
        int maxHeadBytes,
        int maxHeaders,
        long maxRequestBodyBytes,
        int maxConnections,
        int maxConnectionsPerAddress,
        int maxPendingConnects,
        int maxIdlePerReplica,
        int maxStreams,
        int handshakeSeconds,
        int headSeconds,
        int keepAliveSeconds,
        int bodyIdleSeconds,
        int bodyMinBytesPerSecond,
        int responseSeconds,
        int responseIdleSeconds,
        int tunnelIdleSeconds,
        int connectMillis,
        int reachSeconds,
        int backIdleSeconds,
        int drainSeconds,
        long accessLogBytes,
        int maxCertificates,
        int maxHeld,
        int holdSeconds) {
    private static final int SMALLEST_HEAD_BYTES = 1 << 10;
    private static final int LARGEST_HEAD_BYTES = 1 << 20;

    public static final Limits DEFAULTS = new Limits(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

    public Limits {
        maxHeadBytes = orDefault("maxHeadBytes", maxHeadBytes, 32 << 10);
        maxHeaders = orDefault("maxHeaders", maxHeaders, 100);
        maxRequestBodyBytes = orDefault("maxRequestBodyBytes", maxRequestBodyBytes, 1L << 30);
        maxConnections = orDefault("maxConnections", maxConnections, 16_384);
        maxConnectionsPerAddress = orDefault("maxConnectionsPerAddress", maxConnectionsPerAddress, 1024);
        maxPendingConnects = orDefault("maxPendingConnects", maxPendingConnects, 128);
        maxIdlePerReplica = orDefault("maxIdlePerReplica", maxIdlePerReplica, 64);
        maxStreams = orDefault("maxStreams", maxStreams, 128);
        handshakeSeconds = orDefault("handshakeSeconds", handshakeSeconds, 10);
        headSeconds = orDefault("headSeconds", headSeconds, 10);
        keepAliveSeconds = orDefault("keepAliveSeconds", keepAliveSeconds, 75);
        bodyIdleSeconds = orDefault("bodyIdleSeconds", bodyIdleSeconds, 30);
        bodyMinBytesPerSecond = orDefault("bodyMinBytesPerSecond", bodyMinBytesPerSecond, 128);
        responseSeconds = orDefault("responseSeconds", responseSeconds, 60);
        responseIdleSeconds = orDefault("responseIdleSeconds", responseIdleSeconds, 300);
        tunnelIdleSeconds = orDefault("tunnelIdleSeconds", tunnelIdleSeconds, 3600);
        connectMillis = orDefault("connectMillis", connectMillis, 2000);
        reachSeconds = orDefault("reachSeconds", reachSeconds, 10);
        backIdleSeconds = orDefault("backIdleSeconds", backIdleSeconds, 30);
        drainSeconds = orDefault("drainSeconds", drainSeconds, 60);
        accessLogBytes = orDefault("accessLogBytes", accessLogBytes, 64L << 20);
        maxCertificates = orDefault("maxCertificates", maxCertificates, 4096);
        maxHeld = orDefault("maxHeld", maxHeld, 1024);
        holdSeconds = orDefault("holdSeconds", holdSeconds, 120);
        if (maxHeadBytes < SMALLEST_HEAD_BYTES || maxHeadBytes > LARGEST_HEAD_BYTES) {
            throw wrong("maxHeadBytes", maxHeadBytes, SMALLEST_HEAD_BYTES + " to " + LARGEST_HEAD_BYTES);
        }
    }

    /** Uses the defaults for held requests. */
    public Limits(
            int maxHeadBytes,
            int maxHeaders,
            long maxRequestBodyBytes,
            int maxConnections,
            int maxConnectionsPerAddress,
            int maxPendingConnects,
            int maxIdlePerReplica,
            int maxStreams,
            int handshakeSeconds,
            int headSeconds,
            int keepAliveSeconds,
            int bodyIdleSeconds,
            int bodyMinBytesPerSecond,
            int responseSeconds,
            int responseIdleSeconds,
            int tunnelIdleSeconds,
            int connectMillis,
            int reachSeconds,
            int backIdleSeconds,
            int drainSeconds,
            long accessLogBytes,
            int maxCertificates) {
        this(
                maxHeadBytes,
                maxHeaders,
                maxRequestBodyBytes,
                maxConnections,
                maxConnectionsPerAddress,
                maxPendingConnects,
                maxIdlePerReplica,
                maxStreams,
                handshakeSeconds,
                headSeconds,
                keepAliveSeconds,
                bodyIdleSeconds,
                bodyMinBytesPerSecond,
                responseSeconds,
                responseIdleSeconds,
                tunnelIdleSeconds,
                connectMillis,
                reachSeconds,
                backIdleSeconds,
                drainSeconds,
                accessLogBytes,
                maxCertificates,
                0,
                0);
    }

    private static int orDefault(String field, int value, int fallback) {
        return (int) orDefault(field, (long) value, fallback);
    }

    private static long orDefault(String field, long value, long fallback) {
        if (value < 0) {
            throw wrong(field, value, "a positive number, or 0 for the default of " + fallback);
        }
        return value == 0 ? fallback : value;
    }

    private static StateMeshException wrong(String field, long value, String accepted) {
        return new StateMeshException(
                IngressErrors.BAD_CONFIG,
                "limits.%s is %d; the accepted value is %s".formatted(field, value, accepted),
                List.of(),
                List.of("correct the field, or leave it out for the default"));
    }
}
