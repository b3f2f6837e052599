// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.ingress.http1.Refusal;

/**
 * An error that the router returns instead of a replica's response, with the text of its page.
 *
 * @param sentence what happened, without client input; {@link #with} fills in a {@code %d}
 * @param next what the reader can do
 */
public record Failure(ErrorCode code, int status, String title, String sentence, String next) {
    static final Failure NO_SUCH_HOST = platform(
            "101",
            404,
            "No application here",
            "No application in this zone serves this host name.",
            "Check the name: statemesh apps list shows the URL of each application.");
    static final Failure NO_SUCH_PATH = platform(
            "102",
            404,
            "No application here",
            "The application has no entrypoint for this path.",
            "Check the path, or add an entrypoint to the application.");
    static final Failure NO_READY_REPLICA = platform(
            "103",
            503,
            "Not ready",
            "No replica of this application is ready.",
            "Try again in a moment. The owner can see the reason with: statemesh apps explain");
    static final Failure STOPPED = platform(
            "112",
            503,
            "Stopped",
            "This application is stopped or scaled to zero replicas.",
            "The owner can start it with statemesh apps start, or add replicas with statemesh apps scale.");
    static final Failure NOT_WOKEN = platform(
            "113",
            503,
            "Still starting",
            "This application starts on demand, and no replica was ready within %d s.",
            "Try again in a moment. The owner can see the reason with: statemesh apps explain");
    static final Failure TOO_MANY_HELD = platform(
            "114",
            503,
            "Too many requests waiting",
            "This application is starting, and too many requests are already waiting for it.",
            "Try again in a moment. The owner can keep a replica running with: statemesh apps scale --min 1");
    static final Failure CONNECTION_REFUSED = platform(
            "104",
            502,
            "Connection refused",
            "A replica is running, but nothing listens on its port %d.",
            "The owner of the application should compare the entrypoint's port with the port that the application listens on"
                    + " (0.0.0.0, not 127.0.0.1).");
    static final Failure CLOSED_WITHOUT_ANSWER = platform(
            "105",
            502,
            "No response",
            "The replica closed the connection without a response.",
            "Try again. The owner can see the reason with: statemesh apps logs");
    static final Failure MALFORMED_ANSWER = platform(
            "106",
            502,
            "Malformed response",
            "The replica did not send an HTTP response.",
            "The owner of the application should check that the entrypoint's port speaks HTTP.");
    static final Failure NO_HTTP2 = platform(
            "106",
            502,
            "Malformed response",
            "The replica does not speak HTTP/2, which gRPC needs.",
            "The owner of the application should serve gRPC, without TLS, on the entrypoint's port.");
    static final Failure UNREACHABLE = platform(
            "107",
            504,
            "Unreachable",
            "No replica could be reached within %d ms.",
            "Try again in a moment; statemesh node list shows whether nodes are ready.");
    static final Failure NO_ANSWER_IN_TIME = platform(
            "108",
            504,
            "Response timed out",
            "The replica did not respond within %d s.",
            "Try again later. The owner can inspect the application with: statemesh apps logs");
    static final Failure ROUTE_TIMEOUT = platform(
            "108",
            504,
            "Response timed out",
            "The replica did not respond within the route's timeout of %d ms.",
            "Try again later. The owner can inspect the application with: statemesh apps logs");
    static final Failure TOO_BUSY = platform(
            "109",
            503,
            "Too busy",
            "Too many connections to this application are being opened.",
            "Try again in a moment, or give the application more replicas.");
    static final Failure BODY_TOO_LARGE = platform(
            "110",
            413,
            "Too large",
            "The body of the request is larger than the %d bytes that are accepted.",
            "Send a smaller request body.");
    static final Failure TOO_SLOW = platform(
            "111", 408, "Too slow", "The request did not arrive in time.", "Send it again over a faster connection.");

    static final Failure MAINTENANCE =
            platform("115", 503, "Maintenance", "This application is closed for maintenance.", "Try again later.");
    static final Failure TOO_MANY_REQUESTS = platform(
            "116",
            429,
            "Too many requests",
            "You have exceeded a rate limit of this application.",
            "Wait for the time in the Retry-After header. The owner can see the limit with: statemesh apps traffic");
    static final Failure NOT_ALLOWED = platform(
            "117",
            403,
            "Not allowed",
            "This application does not allow your IP address.",
            "The owner can see rejected addresses with: statemesh apps traffic");
    static final Failure PASSWORD_NEEDED = platform(
            "118",
            401,
            "Password required",
            "This application requires a user name and a password.",
            "Ask the owner of the application for credentials.");
    static final Failure CERTIFICATE_NEEDED = platform(
            "119",
            403,
            "Client certificate required",
            "This application requires a valid client certificate from its owner's CA.",
            "Ask the owner for a certificate, and reconnect with it.");
    static final Failure CERTIFICATE_ELSEWHERE = platform(
            "119",
            403,
            "Client certificate required",
            "This path is closed because another route to the same backend requires a client certificate.",
            "Use the address that accepts your certificate. The owner can open this route with the rule public: true.");
    static final Failure MISDIRECTED = platform(
            "120",
            421,
            "Misdirected",
            "This name is not served over this connection.",
            "Open a new TCP connection that sends this host name with SNI.");
    static final Failure AMBIGUOUS_PATH = platform(
            "121",
            400,
            "Ambiguous path",
            "The path could be read as another path that has different access rules.",
            "Use the path as it is configured, with the same case and no dot segments, repeated slashes or extra escapes.");

    static final Failure ROUTE_REFUSED = platform(
            "122",
            500,
            "Route not accepted",
            "This path is closed because the router cannot apply its configuration.",
            "The owner can see the reason with kubectl describe on the Ingress, route or Application.");
    static final Failure NO_SUCH_BACKEND = platform(
            "123",
            500,
            "No backend",
            "The route refers to a backend that does not exist or is not permitted.",
            "The owner can see the reason in the ResolvedRefs condition of the route.");
    static final Failure BACKEND_TLS = platform(
            "124",
            502,
            "Backend TLS failed",
            "The TLS handshake with the replica failed.",
            "The owner should check that the port serves HTTPS and that its certificate matches the BackendTLSPolicy.");

    private static Failure platform(String number, int status, String title, String sentence, String next) {
        return new Failure(
                new ErrorCode("SM-INGRESS-" + number, status < 500 ? ErrorKind.USER : ErrorKind.PLATFORM),
                status,
                title,
                sentence,
                next);
    }

    static Failure of(Refusal refusal) {
        return new Failure(
                new ErrorCode("SM-INGRESS-201", ErrorKind.USER),
                refusal.status(),
                "Invalid request",
                "The request is not accepted: " + refusal.sentence() + ".",
                "Use a client that conforms to HTTP/1.1 (RFC 9112).");
    }

    static Failure malformedAnswer(Refusal refusal) {
        if (refusal == Refusal.BAD_START_LINE) {
            return MALFORMED_ANSWER;
        }
        return new Failure(
                MALFORMED_ANSWER.code,
                MALFORMED_ANSWER.status,
                MALFORMED_ANSWER.title,
                "The replica's response cannot be forwarded: " + refusal.sentence() + ".",
                "The owner of the application should correct its responses.");
    }

    /** Whether an immediate retry may succeed. */
    boolean isTransient() {
        return equals(NO_READY_REPLICA) || equals(TOO_BUSY) || equals(TOO_MANY_HELD) || code.equals(NOT_WOKEN.code);
    }

    /** Returns a copy with the number formatted into its sentence. */
    Failure with(long number) {
        return new Failure(code, status, title, sentence.formatted(number), next);
    }
}
