// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.protocol;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.node.OpenTerms;
import net.statemesh.machine.Sha256;

/**
 * The bodies of the protocol. Each request is a POST to its path, and all except {@link Check} and
 * {@link Inquiry} travel in a {@link SignedRequest}.
 */
public final class Messages {
    private Messages() {}

    /**
     * Asks for the zone's {@link Terms}, and changes nothing. With an owner, it fails if the zone would refuse the
     * application for another reason than its bond.
     *
     * @param nodeKey empty if the machine has no key yet
     */
    public record Inquiry(String name, String nodeKey, String owner) {
        public static final String PATH = "/v1/terms";
        public static final Inquiry ANONYMOUS = new Inquiry("", "", "");
    }

    /**
     * The response to {@link Inquiry}.
     *
     * @param authorities the zone's CAs in PEM format
     * @param prices the data of the zone's price list; empty in a zone without billing
     */
    public record Terms(
            ZoneProfile zone,
            String authorities,
            OpenTerms terms,
            Map<String, String> prices,
            Utilization utilization,
            Instant time) {}

    /** The share of the allocatable CPU that customers have reserved, from 0 to 1, on all nodes and on unvouched ones. */
    public record Utilization(double ofZone, double ofUnvouched, int nodes, int unvouchedNodes) {}

    /**
     * Asks for an invitation that only the signing key can use. A repeated request returns the same one, also after the
     * machine has enrolled or the zone has closed.
     *
     * @param name empty for a name that is derived from the node key
     * @param owner the account that has locked the bond
     */
    public record Apply(String name, String owner) {
        public static final String PATH = "/v1/apply";
    }

    /** The response to {@link Apply}. */
    public record Invited(String name, InvitationToken token, Instant expires) {}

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

    /**
     * Reports the CAs that the sender's services use.
     *
     * @param digest of their PEM text; empty while the machine is changing them
     */
    public record Trust(String name, String grantId, String digest) {
        public static final String PATH = "/v1/trust";

        public static String digestOf(String authorities) {
            return HexFormat.of().formatHex(Sha256.of(authorities.getBytes(StandardCharsets.US_ASCII)));
        }
    }

    /** The response to {@link Trust}: the CAs to use from now on, with the issuing one last, or an empty text. */
    public record Trusted(String authorities) {}

    /** Revokes the sender's own grant. The response repeats the request. */
    public record Leave(String name, String grantId) {
        public static final String PATH = "/v1/leave";
    }

    /** Sets the webhook for alerts about the sender's node, or removes it if it is empty. The response is the same without the URL. */
    public record Alerts(String name, String grantId, String webhook) {
        public static final String PATH = "/v1/alerts";

        @Override
        public String toString() {
            return "Alerts[" + name + "]";
        }
    }

    /** A request of an edge machine. */
    public record Edge(String name, String grantId) {
        /** Asks for its {@link EdgeProfile}. */
        public static final String PROFILE_PATH = "/v1/edge/profile";

        /** Asks the zone to check its router and to list it in DNS. The response repeats the request. */
        public static final String PUBLISH_PATH = "/v1/edge/publish";
    }

    /** Asks the public CA to certify the key and the DNS names of an edge machine's PKCS #10 request. */
    public record SignHost(String name, String grantId, String certificateRequest) {
        public static final String PATH = "/v1/edge/sign";
    }

    /** The response to {@link SignHost}, in PEM format. */
    public record SignedHost(String certificate) {}

    /** The response to any request that fails. */
    public record Failure(ErrorCode error, String message, List<String> next) {}
}
