// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import net.statemesh.api.Annotations;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Labels;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ingress.IngressClasses;
import net.statemesh.identity.Identity;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.kube.embedded.ApiServer;
import net.statemesh.kube.embedded.ApiServerConfig;
import net.statemesh.kube.embedded.PodAccess;
import net.statemesh.kube.embedded.authz.NodeLabels;
import net.statemesh.kube.embedded.crud.AuthorStamp;
import net.statemesh.kube.embedded.standing.ApiService;
import net.statemesh.kube.embedded.webhook.Exemptions;
import net.statemesh.launcher.component.Product;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.console.EmbeddedAuditLog;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.role.RoleClient;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.node.network.ZoneRanges;
import net.statemesh.node.pod.PodSupport;
import net.statemesh.zone.admission.AdmissionPolicies;
import net.statemesh.zone.exact.ServerSideApply;
import net.statemesh.zone.install.PublicAuthority;
import net.statemesh.zone.install.ZoneInstaller;

/** Starts the embedded API server of a local zone, and installs the zone's objects in it. */
final class EmbeddedApi {
    static final String IDENTITY = "api-server";
    /** Its requests bypass webhooks, because a webhook that made the start fail could never be removed. */
    private static final String INSTALLER = "statemesh:installer";

    private EmbeddedApi() {}

    static ZoneIdentity identity(Site site) {
        return new ZoneIdentity(
                IDENTITY,
                new Subject("statemesh:api-server"),
                Usage.CLIENT_AND_SERVER,
                List.of(
                        "localhost",
                        "kubernetes",
                        "kubernetes.default",
                        "kubernetes.default.svc",
                        "kubernetes.default.svc.cluster.local"),
                List.of(
                        "127.0.0.1",
                        site.rootAddress(),
                        ApiService.address(ZoneRanges.ofServices(Ipv4Range.of(site.rootAddress())))));
    }

    /** Returns where nodes reach the API server. They send heartbeats to the same port over UDP. */
    static InetSocketAddress reached(MasterFile file) {
        URI address = URI.create("udp://" + file.listen().getLast());
        return new InetSocketAddress(address.getHost(), address.getPort());
    }

    static ApiServer start(MasterFile file, Path pki) throws IOException {
        // Otherwise SQLite's driver unpacks its library into /tmp, where the copies of killed processes would
        // accumulate.
        System.setProperty(
                "org.sqlite.lib.path",
                Product.running().root().resolve("native").toString());
        Path authority = pki.resolve("zone-ca.crt");
        Path certificate = pki.resolve(IDENTITY + ".crt");
        Path key = pki.resolve(IDENTITY + ".key");
        Path state = Path.of(file.stateFolder());
        String host = reached(file).getHostString();
        ApiServerConfig config = new ApiServerConfig(
                        state,
                        file.listen(),
                        certificate,
                        key,
                        authority,
                        certificate,
                        key,
                        authority,
                        new NodeLabels(Labels.GIVEN_TO_NODES, Labels.SAID_ONCE_BY_NODES))
                .withServiceAddresses(ZoneRanges.ofServices(Ipv4Range.of(host)))
                .withPodAccess(new PodAccess(host, authority, ZoneRanges.ofPods(Ipv4Range.of(host))))
                .withPodCheck(PodSupport::problems)
                .withPolicies(AdmissionPolicies.forEmbeddedServer())
                .withExemptions(new Exemptions(List.of(INSTALLER), List.of(SystemNames.NAMESPACE)));
        // Scaling and stopping create no release, so they do not change the author.
        AuthorStamp authors = new AuthorStamp(
                "applications." + ApiGroup.GROUP,
                Annotations.AUTHOR,
                List.of("replicas", "stopped"),
                List.of(MasterAssembly.USER));
        AuthorStamp creators = new AuthorStamp("serviceaccounts", Annotations.AUTHOR, List.of(), List.of());
        AuthorStamp connectors = new AuthorStamp(
                "sources." + ApiGroup.GROUP, Annotations.AUTHOR, List.of(), List.of(MasterAssembly.USER));
        return ApiServer.start(
                config, new EmbeddedAuditLog(state, Clock.systemUTC()), List.of(authors, creators, connectors));
    }

    /** @param manifests the objects that the zone's components need */
    static void install(String server, Path pki, MasterFile file, List<HasMetadata> manifests) {
        try (KubernetesClient administrator = RoleClient.ofAdministrator(server, pki, INSTALLER)) {
            new ZoneInstaller(administrator, manifests).onOwnEngine().install(file.zone());
            // There is no other ingress controller, so an Ingress without a class belongs to the zone.
            IngressClass onlyClass = IngressClasses.own(true);
            administrator.resource(onlyClass).patch(ServerSideApply.as("statemesh-engine"), onlyClass);
            new PublicAuthority(administrator)
                    .ensure(
                            file.zone(),
                            () -> Identity.load(pki.resolve("public-ca.crt"), pki.resolve("public-ca.key")));
        }
    }
}
