// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.invitation;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import net.statemesh.api.Hostnames;
import net.statemesh.join.protocol.InvitationToken;
import net.statemesh.join.protocol.NodeNames;

/**
 * An invitation with which one machine enrolls under one name. The machine learns everything else from the enrollment service.
 *
 * @param servers the enrollment services of the control machines
 * @param expires for the reader; the zone enforces its own copy
 * @param edge whether it admits an edge machine; the zone also enforces this
 */
public record NodeInvitation(
        String zone,
        String node,
        List<URI> servers,
        ClusterAuthority authority,
        InvitationToken token,
        Instant expires,
        boolean edge) {
    static final int FORMAT = 2;
    private static final int MAX_SERVERS = 16;
    private static final int MAX_PORT = 65_535;

    public NodeInvitation {
        servers = List.copyOf(servers);
    }

    public NodeInvitation(
            String zone,
            String node,
            List<URI> servers,
            ClusterAuthority authority,
            InvitationToken token,
            Instant expires) {
        this(zone, node, servers, authority, token, expires, false);
    }

    public NodeInvitation forEdge() {
        return new NodeInvitation(zone, node, servers, authority, token, expires, true);
    }

    /** The file's content, which includes the secret token. */
    public String toJson() {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("format", FORMAT)
                .put("zone", zone)
                .put("node", node)
                .putPOJO("servers", servers)
                .put("authority", authority.pem())
                .put("token", token.secret())
                .put("expires", expires.toString());
        return (edge ? json.put("edge", true) : json).toPrettyString();
    }

    static NodeInvitation of(Field root) {
        InvitationJson.requireOnly(
                root, Set.of("format", "zone", "node", "servers", "authority", "token", "expires", "edge"));
        Field servers = root.child("servers");
        servers.require(
                !servers.value().isEmpty() && servers.value().size() <= MAX_SERVERS,
                "a list of 1 to " + MAX_SERVERS + " URLs");
        return new NodeInvitation(
                root.child("zone").text(Hostnames::isDnsLabel, "a name of a-z, 0-9 and -"),
                root.child("node").text(NodeNames::isValid, NodeNames.ACCEPTED),
                servers.list(each -> each.parsed(
                        text -> Addresses.https(text).filter(url -> url.getPort() > 0 && url.getPort() <= MAX_PORT),
                        "https://HOST:PORT")),
                root.child("authority").parsed(ClusterAuthority::parse, "a certificate in PEM"),
                InvitationToken.parse(root.child("token").value().asText())
                        .orElseThrow(() -> InvitationJson.malformed(
                                "token is missing or damaged; the accepted values are 64 hexadecimal digits")),
                root.child("expires").parsed(InvitationJson::instant, "a time such as 2030-01-31T12:00:00Z"),
                root.child("edge").flag());
    }
}
