// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.server;

/**
 * The response of the API server's authorization webhook, a SubjectAccessReview. The webhook is called only for revoked
 * nodes, or for all nodes until the revocations are loaded.
 */
public record AccessDenial(String apiVersion, String kind, Status status) {
    public static final String PATH = "/v1/deny";

    static final AccessDenial REVOKED = new AccessDenial(
            "authorization.k8s.io/v1",
            "SubjectAccessReview",
            new Status(
                    false,
                    true,
                    "the node was revoked or has left the zone, or this API server has not loaded the revocations yet"));

    /** A denial also overrules the Node and RBAC authorizers. */
    public record Status(boolean allowed, boolean denied, String reason) {}
}
