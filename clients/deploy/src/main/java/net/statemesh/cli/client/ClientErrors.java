// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.client;

import java.util.function.Supplier;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;

/** The error codes for failed requests to the API server. */
public final class ClientErrors {
    /** The API server does not respond. */
    public static final ErrorCode UNREACHABLE = new ErrorCode("SM-CLIENT-001", ErrorKind.PLATFORM);
    /** The credentials are missing, invalid or expired. */
    public static final ErrorCode NOT_AUTHENTICATED = new ErrorCode("SM-CLIENT-002", ErrorKind.NOT_AUTHORISED);
    /** The user lacks the permission. */
    public static final ErrorCode FORBIDDEN = new ErrorCode("SM-CLIENT-003", ErrorKind.NOT_AUTHORISED);

    public static final ErrorCode NOT_FOUND = new ErrorCode("SM-CLIENT-004", ErrorKind.USER);
    /** The object already exists, or was changed concurrently. */
    public static final ErrorCode CONFLICT = new ErrorCode("SM-CLIENT-005", ErrorKind.USER);
    /** The API server rejected the object as invalid. */
    public static final ErrorCode INVALID = new ErrorCode("SM-CLIENT-006", ErrorKind.USER);
    /** The API server failed. */
    public static final ErrorCode SERVER = new ErrorCode("SM-CLIENT-007", ErrorKind.PLATFORM);
    /** The kubeconfig does not trust the server's certificate, or the server rejected the client's. */
    public static final ErrorCode TLS = new ErrorCode("SM-CLIENT-008", ErrorKind.NOT_AUTHORISED);
    /** StateMesh's CRDs are not installed. */
    public static final ErrorCode NOT_INSTALLED = new ErrorCode("SM-CLIENT-009", ErrorKind.USER);

    public static final ErrorCode KUBECONFIG = new ErrorCode("SM-CLIENT-010", ErrorKind.USER);
    /** The cluster has no resource metrics for pods. */
    public static final ErrorCode NO_METRICS = new ErrorCode("SM-CLIENT-011", ErrorKind.PLATFORM);
    /** The deploy token in STATEMESH_TOKEN is damaged or has expired. */
    public static final ErrorCode TOKEN = new ErrorCode("SM-CLIENT-020", ErrorKind.NOT_AUTHORISED);

    private ClientErrors() {}

    /** Returns the result of a request, or {@code otherwise} if the user lacks the permission for it. */
    public static <T> T unlessForbidden(Supplier<T> request, T otherwise) {
        try {
            return request.get();
        } catch (StateMeshException e) {
            if (e.code().equals(FORBIDDEN)) {
                return otherwise;
            }
            throw e;
        }
    }
}
