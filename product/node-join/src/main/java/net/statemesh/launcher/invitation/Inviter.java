// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.invitation;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.join.protocol.InvitationToken;
import net.statemesh.join.protocol.NodeNames;
import net.statemesh.join.protocol.ZoneProfile;
import net.statemesh.launcher.control.ControlMembers;
import net.statemesh.launcher.invitation.Invitation.Agent;
import net.statemesh.launcher.outside.OutsideFolder;
import org.jspecify.annotations.Nullable;

/** Makes invitations to the zone on a cluster, as its administrator. */
public final class Inviter {
    private static final String FIELD_MANAGER = "statemesh-invite";

    private final KubernetesClient administrator;
    private final Agent agent;
    private final ZoneSettings zone;

    /** What the administrator says; where it is null or empty, the cluster is asked. */
    public record Wishes(
            Instant expires,
            @Nullable String apiServer,
            List<String> rpc,
            List<String> clusterDns,
            boolean signedKubelets) {}

    /** Fails where there is no zone that a machine could join. */
    public Inviter(KubernetesClient administrator) {
        this.administrator = administrator;
        this.agent = agentFor(administrator.getKubernetesVersion().getGitVersion());
        this.zone = OutsideFolder.settings(administrator);
    }

    public NodeLabels labels() {
        return NodeLabels.satisfying(zone.nodes());
    }

    /** Changes nothing: its token is of no use until {@link #admit}. */
    public Invitation draft(Wishes wishes) {
        return new Invitation(
                zone.name(),
                agent,
                wishes.apiServer() == null
                        ? reachable(
                                "--api-server",
                                administrator.getMasterUrl().toString().replaceAll("/$", ""),
                                "https")
                        : url("--api-server", wishes.apiServer(), "https"),
                authority(),
                BootstrapToken.random(new SecureRandom()),
                wishes.expires(),
                rpc(wishes.rpc()),
                zone.registry(),
                labels().own(),
                wishes.clusterDns().isEmpty() ? clusterDns() : wishes.clusterDns(),
                wishes.signedKubelets());
    }

    /** Drafts an invitation of format 2. It works once the zone has stored its terms. */
    public NodeInvitation draft(String node, Instant expires) {
        List<URI> servers = ControlMembers.read(administrator).stream()
                .map(member -> new ZoneProfile.Control(member.address(), member.meshAddress()).enrollmentUrl())
                .toList();
        return new NodeInvitation(
                zone.name(), NodeNames.require(node), servers, authority(), InvitationToken.random(), expires);
    }

    /** Lets in whoever has it, until it expires. */
    public void admit(Invitation invitation) {
        Admission admission = new Admission(administrator
                .namespaces()
                .withName(SystemNames.NAMESPACE)
                .require()
                .getMetadata()
                .getUid());
        admission
                .rights()
                .forEach(right -> administrator
                        .resource(right)
                        .fieldManager(FIELD_MANAGER)
                        .forceConflicts()
                        .serverSideApply());
        administrator.resource(admission.token(invitation)).create();
    }

    static Agent agentFor(String serverVersion) {
        if (serverVersion.endsWith("+statemesh")) {
            throw ownEngine();
        }
        return serverVersion.contains("+k3s") ? Agent.K3S : Agent.KUBELET;
    }

    private static StateMeshException ownEngine() {
        return new StateMeshException(
                InvitationErrors.OWN_ENGINE,
                "this is a local zone on the embedded API server: no other machine can join it.",
                "install a zone on Kubernetes or k3s, and invite machines to that: statemesh zone install");
    }

    private List<URI> rpc(List<String> wished) {
        if (zone.chain().isEmpty()) {
            throw noWayIn(
                    "the zone '" + zone.name() + "' follows no chain, so no tower could get a machine elected.",
                    "statemesh zone install --chain URL, with the zone's other settings");
        }
        return wished.isEmpty()
                ? zone.chainUrls().stream()
                        .map(each -> reachable("--rpc", each, "http", "https"))
                        .toList()
                : wished.stream()
                        .map(each -> url("--rpc", each, "http", "https"))
                        .toList();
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
                .orElseThrow(() -> noWayIn(
                        "the cluster does not publish its CA in the ConfigMap " + SystemNames.NAMESPACE
                                + "/kube-root-ca.crt.",
                        "start kube-controller-manager with --root-ca-file and its controller root-ca-cert-publisher"));
    }

    private List<String> clusterDns() {
        Service names = administrator
                .services()
                .inNamespace("kube-system")
                .withName("kube-dns")
                .get();
        return Stream.ofNullable(names)
                .map(service -> service.getSpec().getClusterIP())
                .filter(address -> Addresses.ip(address).isPresent())
                .toList();
    }

    private static URI reachable(String option, String known, String... schemes) {
        return Addresses.url(known, schemes)
                .filter(url -> !Addresses.isLocal(url))
                .orElseThrow(() -> noWayIn(
                        "another machine cannot reach " + known + ".", "pass a reachable address: " + option + " URL"));
    }

    private static URI url(String option, String given, String... schemes) {
        return Addresses.url(given, schemes)
                .orElseThrow(() -> noWayIn(
                        option + " is '" + given + "'.",
                        "the accepted value is " + String.join(" or ", schemes) + "://HOST:PORT, without a password"));
    }

    private static StateMeshException noWayIn(String sentence, String next) {
        return new StateMeshException(InvitationErrors.NO_WAY_IN, sentence, next);
    }
}
