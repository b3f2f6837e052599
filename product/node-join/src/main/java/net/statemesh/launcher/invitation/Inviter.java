// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.invitation;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.URI;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.join.grant.NodeAdministration;
import net.statemesh.join.protocol.InvitationToken;
import net.statemesh.join.protocol.NodeNames;
import net.statemesh.join.protocol.ZoneProfile;
import net.statemesh.launcher.control.ControlMembers;
import net.statemesh.launcher.outside.OutsideFolder;

/** Makes invitations to a zone with control machines, as its administrator. */
public final class Inviter {
    private final KubernetesClient administrator;
    private final ZoneSettings zone;

    /** Fails where there is no zone that a machine could join. */
    public Inviter(KubernetesClient administrator) {
        this.administrator = administrator;
        this.zone = OutsideFolder.settings(administrator);
        if (!new NodeAdministration(administrator, Clock.systemUTC()).isAvailable()) {
            throw new StateMeshException(
                    InvitationErrors.NO_INVITATIONS,
                    "the zone '" + zone.name()
                            + "' has no control machines, so it cannot confine an invited machine to its own pods and Secrets.",
                    "build a zone that takes the machines of other people: statemesh zone create",
                    "on an existing cluster, add machines that you trust with the cluster's own tools");
        }
    }

    /** Returns the fewest labels that make a node one of the zone's. */
    public Map<String, String> labels() {
        return labelsSatisfying(zone.nodes());
    }

    static Map<String, String> labelsSatisfying(String selector) {
        return Stream.of(selector.split(",", -1))
                .filter(term -> !term.isEmpty() && !term.contains("!"))
                .map(term -> term.split("=", 2))
                .collect(Collectors.toMap(
                        parts -> parts[0],
                        parts -> parts.length == 2 ? parts[1] : "",
                        (one, other) -> one.isEmpty() ? other : one));
    }

    /** Drafts an invitation. It works once the zone has stored its terms. */
    public NodeInvitation draft(String node, Instant expires) {
        List<URI> servers = ControlMembers.read(administrator).stream()
                .map(member -> new ZoneProfile.Control(member.address(), member.meshAddress()).enrollmentUrl())
                .toList();
        return new NodeInvitation(
                zone.name(), NodeNames.require(node), servers, authority(), InvitationToken.random(), expires);
    }

    /** What every cluster since 1.20 tells its pods. */
    private ClusterAuthority authority() {
        ConfigMap published = administrator
                .configMaps()
                .inNamespace(SystemNames.NAMESPACE)
                .withName("kube-root-ca.crt")
                .get();
        return Optional.ofNullable(published)
                .map(map -> map.getData().get("ca.crt"))
                .flatMap(ClusterAuthority::parse)
                .orElseThrow(() -> new StateMeshException(
                        InvitationErrors.NO_AUTHORITY,
                        "the cluster does not publish its CA in the ConfigMap " + SystemNames.NAMESPACE
                                + "/kube-root-ca.crt.",
                        "start kube-controller-manager with --root-ca-file and its controller root-ca-cert-publisher"));
    }
}
