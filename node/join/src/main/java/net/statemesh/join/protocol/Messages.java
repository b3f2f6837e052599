// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.protocol;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import net.statemesh.api.error.ErrorCode;

/**
 * The bodies of the protocol. Each request is a POST to its path, and all except {@link Check} travel in a
 * {@link SignedRequest}.
 */
public final class Messages {
    private Messages() {}

    /**
     * Asks whether the invitation is valid for this key, and changes nothing.
     *
     * @param nodeKey empty if the machine has no key yet
     */
    public record Check(String name, InvitationToken token, String nodeKey) {
        public static final String PATH = "/v1/check";
    }

    /** The response to {@link Check}, with the time of the control machine. */
    public record Checked(ZoneProfile zone, Instant time) {}

    /**
     * Uses an invitation. The same node key may repeat this request.
     *
     * @param certificateRequest PKCS #10; only its key is used
     * @param hardware the labels that describe the machine
     */
    public record Enroll(
            String name,
            InvitationToken token,
            String certificateRequest,
            String wireGuardKey,
            Allocatable offer,
            Map<String, String> hardware) {
        public static final String PATH = "/v1/enroll";
    }

    /**
     * Asks for new certificates. It needs an unrevoked grant and its Node, but no valid certificate, so downtime does
     * not matter.
     */
    public record Renew(String name, String grantId, String certificateRequest) {
        public static final String PATH = "/v1/renew";
    }

    /** The response to {@link Enroll} and {@link Renew}. The certificates are in PEM format. */
    public record Enrolled(
            ZoneProfile zone, NodeAssignment grant, String clientCertificate, String servingCertificate) {}

    /** Revokes the sender's own grant. The response repeats the request. */
    public record Leave(String name, String grantId) {
        public static final String PATH = "/v1/leave";
    }

    /** The response to any request that fails. */
    public record Failure(ErrorCode error, String message, List<String> next) {}
}
