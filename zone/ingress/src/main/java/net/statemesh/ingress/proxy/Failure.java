// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.ingress.http1.Refusal;

/**
 * Why the router itself answered instead of a replica; the text of its page.
 *
 * @param sentence what happened, without request-specific values
 * @param next what the reader can do
 */
public record Failure(ErrorCode code, int status, String title, String sentence, String next) {
    static final Failure NO_SUCH_HOST = platform(
            "101",
            404,
            "No application here",
            "No application of this zone has this name.",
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
            "Try again in a moment. Its owner sees why with: statemesh apps explain");
    static final Failure STOPPED = platform(
            "112",
            503,
            "Stopped",
            "This application is stopped: its owner runs no replicas of it.",
            "Its owner starts it with: statemesh apps start, or, where it is scaled to none, statemesh apps scale");
    static final Failure NOT_WOKEN = platform(
            "113",
            503,
            "Not awake yet",
            "This application starts when it is asked for, and no replica was ready within %d s.",
            "Try again in a moment. Its owner sees why with: statemesh apps explain");
    static final Failure TOO_MANY_HELD = platform(
            "114",
            503,
            "Too many wait",
            "This application is starting, and too many requests wait for it already.",
            "Try again in a moment. Its owner keeps a replica running with: statemesh apps scale --min 1");
    static final Failure NOBODY_LISTENS = platform(
            "104",
            502,
            "Nobody listens",
            "A replica is running, but nobody listens on its port %d.",
            "The owner of the application should compare the entrypoint's port with what the program listens on"
                    + " (0.0.0.0, not 127.0.0.1).");
    static final Failure CLOSED_WITHOUT_ANSWER = platform(
            "105",
            502,
            "No answer",
            "The replica closed the connection without an answer.",
            "Try again. Its owner sees why with: statemesh apps logs");
    static final Failure MALFORMED_ANSWER = platform(
            "106",
            502,
            "Malformed answer",
            "The replica did not answer in HTTP.",
            "The owner of the application should check that the entrypoint's port speaks HTTP.");
    static final Failure NO_HTTP2 = platform(
            "106",
            502,
            "Malformed answer",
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
            "No answer in time",
            "The replica did not answer in %d s.",
            "Try again later. Its owner sees what it does with: statemesh apps logs");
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
            "Send less at once.");
    static final Failure TOO_SLOW = platform(
            "111", 408, "Too slow", "The request did not arrive in time.", "Send it again over a faster connection.");

    static final Failure MAINTENANCE =
            platform("115", 503, "Maintenance", "This application is closed for maintenance.", "Try again later.");
    static final Failure TOO_MANY_REQUESTS = platform(
            "116",
            429,
            "Too many requests",
            "This application takes no more requests from you for now.",
            "Wait as long as Retry-After says. Its owner sees the limit with: statemesh apps traffic");
    static final Failure NOT_ALLOWED = platform(
            "117",
            403,
            "Not allowed",
            "This application is not open to your address.",
            "Its owner sees that address with: statemesh apps traffic");
    static final Failure PASSWORD_NEEDED = platform(
            "118",
            401,
            "Password needed",
            "This application wants a user name and its password.",
            "Ask its owner for them.");
    static final Failure CERTIFICATE_NEEDED = platform(
            "119",
            403,
            "Certificate needed",
            "This application wants a valid client certificate of its owner's authority.",
            "Ask its owner for one, and connect anew.");
    static final Failure MISDIRECTED = platform(
            "120",
            421,
            "Misdirected",
            "This name is not served over this connection.",
            "Open a connection of its own for it, over TCP, with the name in TLS.");
    static final Failure AMBIGUOUS_PATH = platform(
            "121",
            400,
            "Unclear path",
            "The path can be read as another one, for which other rules hold.",
            "Write it plainly: without dot elements, doubled slashes, needless escapes or capitals.");

    private static Failure platform(String number, int status, String title, String sentence, String next) {
        return new Failure(
                new ErrorCode("SM-INGRESS-" + number, status < 500 ? ErrorKind.USER : ErrorKind.PLATFORM),
                status,
                title,
                sentence,
                next);
    }

    /** A request that is not accepted for its form. */
    static Failure of(Refusal refusal) {
        return new Failure(
                new ErrorCode("SM-INGRESS-201", ErrorKind.USER),
                refusal.status(),
                "Not understood",
                "The request is not accepted: " + refusal.sentence() + ".",
                "Use a client that speaks HTTP/1.1 as RFC 9112 has it.");
    }

    /** An answer that a replica gave and that is not passed on for its form. */
    static Failure malformedAnswer(Refusal refusal) {
        if (refusal == Refusal.BAD_START_LINE) {
            return MALFORMED_ANSWER;
        }
        return new Failure(
                MALFORMED_ANSWER.code,
                MALFORMED_ANSWER.status,
                MALFORMED_ANSWER.title,
                "The replica's answer cannot be passed on: " + refusal.sentence() + ".",
                "The owner of the application should correct what its program answers.");
    }

    /** Whether the same request may be answered in a moment. */
    boolean isPassing() {
        return equals(NO_READY_REPLICA) || equals(TOO_BUSY) || equals(TOO_MANY_HELD) || code.equals(NOT_WOKEN.code);
    }

    /** The same failure with the number its sentence speaks of. */
    Failure with(long number) {
        return new Failure(code, status, title, sentence.formatted(number), next);
    }
}
