// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import net.statemesh.api.access.LoginErrors;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ClientErrors;

/** Errors of the console's server. */
public final class ConsoleErrors {
    /** The request is malformed. The message names the field. */
    public static final ErrorCode INVALID = new ErrorCode("SM-CONSOLE-001", ErrorKind.USER);

    /** The console has no such path, or the zone lacks the service behind it. */
    public static final ErrorCode NOT_FOUND = new ErrorCode("SM-CONSOLE-002", ErrorKind.USER);

    /** The request comes from another site, or the user may not do this. */
    public static final ErrorCode FORBIDDEN = new ErrorCode("SM-CONSOLE-003", ErrorKind.NOT_AUTHORISED);

    /** Too many requests are open. */
    public static final ErrorCode BUSY = new ErrorCode("SM-CONSOLE-004", ErrorKind.PLATFORM);

    /** A service behind the console does not respond. */
    public static final ErrorCode UNAVAILABLE = new ErrorCode("SM-CONSOLE-005", ErrorKind.PLATFORM);

    public static final ErrorCode TOO_LARGE = new ErrorCode("SM-CONSOLE-006", ErrorKind.USER);

    private static final Map<ErrorCode, Integer> STATUS = Map.of(
            NOT_FOUND,
            404,
            BUSY,
            429,
            TOO_LARGE,
            413,
            LoginErrors.NOT_SIGNED_IN,
            401,
            LoginErrors.REFUSED,
            401,
            LoginErrors.LIMIT,
            409,
            ClientErrors.NOT_FOUND,
            404,
            ClientErrors.CONFLICT,
            409,
            ClientErrors.NOT_AUTHENTICATED,
            401,
            ClientErrors.TLS,
            503);

    private ConsoleErrors() {}

    public static StateMeshException invalid(String field, String accepted) {
        return LoginErrors.error(INVALID, "The field '" + field + "' must be " + accepted + ".");
    }

    public static StateMeshException notFound(String what) {
        return LoginErrors.error(NOT_FOUND, "This zone has no " + what + ".");
    }

    public static StateMeshException tooLarge(int maxBytes) {
        return LoginErrors.error(TOO_LARGE, "The body is larger than " + maxBytes + " bytes.");
    }

    public static StateMeshException busy(String sentence) {
        return LoginErrors.error(BUSY, sentence, "try again in a moment");
    }

    public static StateMeshException unavailable(String service, Exception cause) {
        return new StateMeshException(
                UNAVAILABLE,
                "The zone's " + service + " does not respond.",
                List.of(),
                List.of("try again later"),
                cause);
    }

    static int status(StateMeshException error) {
        return STATUS.getOrDefault(
                error.code(),
                switch (error.code().kind()) {
                    case USER -> 400;
                    case NOT_AUTHORISED -> 403;
                    case PLATFORM, TIMEOUT -> 503;
                });
    }

    public static ObjectNode document(StateMeshException error) {
        ObjectNode document = Json.object().put("code", error.code().code()).put("message", error.sentence());
        error.evidence().forEach(document.putArray("evidence")::add);
        error.next().forEach(document.putArray("next")::add);
        return document;
    }
}
