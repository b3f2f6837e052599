// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.statemesh.api.Annotations;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ApplicationStatus;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.ingress.Branch;
import org.junit.jupiter.api.Test;

class ApplicationRoutesTest {
    private static final ZoneSettings ZONE = new ZoneSettings("local-1", "statemesh.localhost", 8443, 8080, "");
    private static final String GENERATED = "shop-abcde.local-1.statemesh.localhost";

    @Test
    void rawTcpIsRoutedOnlyAtItsGrantedTcpPort() {
        Application mail = new Application();
        mail.setMetadata(ObjectMetadata.named("post", "mail"));
        mail.setSpec(ApplicationSpec.of()
                .entrypoints(List.of(new Entrypoint(
                        null, "/", Entrypoint.PathType.PREFIX, 25, Entrypoint.Protocol.RAWTCP, null, null)))
                .build());
        mail.setStatus(ApplicationStatus.pending("abcde").withUdpPorts(Map.of("25", 20_000)));
        assertThat(ApplicationRoutes.of(mail, List.of(), ZONE).paths()).isEmpty();

        mail.setStatus(mail.getStatus().withTcpPorts(Map.of("25", 22_000)));
        assertThat(ApplicationRoutes.of(RoutedParts.reduced(mail), List.of(), ZONE)
                        .paths())
                .map(ApplicationRoutes.PathClaim::host)
                .containsExactly("tcp/22000");
    }

    @Test
    void readyReplicasServeAndLivingOnesAreKept() {
        ApplicationRoutes routes = routes(
                application(List.of(GENERATED), Entrypoint.toPort(8080)),
                List.of(
                        pod("ready", "10.64.1.2", "Running", true, false),
                        pod("unready", "10.64.1.3", "Running", false, false),
                        pod("ending", "10.64.1.4", "Running", true, true),
                        pod("failed", "10.64.1.5", "Failed", true, false),
                        pod("no-address", null, "Pending", false, false)));

        assertThat(routes.paths()).singleElement().satisfies(claim -> {
            assertThat(claim.host()).isEqualTo(GENERATED);
            assertThat(claim.path()).isEqualTo("/");
            assertThat(claim.endpoints()).containsExactly(new Endpoint("10.64.1.2", 8080, "ready"));
        });
        assertThat(routes.alive()).extracting(Endpoint::replica).containsExactly("ready", "unready");
        assertThat(routes.createdMillis())
                .isEqualTo(Instant.parse("2026-01-01T00:00:00Z").toEpochMilli());
    }

    @Test
    void closedPathsAreRefusedAndOthersAreServed() {
        String closed = Branch.write(List.of(Branch.refusedBelow("/admin/.*", "the quota is exhausted")));

        assertThat(isRefused(closed, "/admin/users")).isTrue();
        assertThat(isRefused(closed, "/shop")).isFalse();
    }

    @Test
    void unreadableClosedPathsCloseTheHost() {
        assertThat(isRefused("[{", "/shop")).isTrue();
    }

    private static boolean isRefused(String closedPaths, String path) {
        Application application = application(List.of(GENERATED), Entrypoint.toPort(80));
        application.getMetadata().setAnnotations(Map.of(Annotations.BRANCHES, closedPaths));
        RouteLedger ledger = new RouteLedger();
        ledger.put(routes(application, List.of(pod("a", "10.64.1.2", "Running", true, false))));
        return ledger.table()
                .find(GENERATED)
                .find(path.getBytes(StandardCharsets.US_ASCII), 0, path.length())
                .isRefused();
    }

    @Test
    void hostsThatTheMasterDidNotGiveAreNotServed() {
        Entrypoint own = new Entrypoint("mine.local-1.statemesh.localhost", "/x", Entrypoint.PathType.EXACT, 80);

        assertThat(routes(application(List.of(GENERATED), own), List.of()).paths())
                .isEmpty();
        assertThat(routes(application(List.of(own.host()), own), List.of()).paths())
                .singleElement()
                .satisfies(claim -> assertThat(claim.exact()).isTrue());
    }

    @Test
    void drainingReplicaGetsNothingNewAndKeepsWhatItHas() {
        Pod staying = pod("a", "10.64.1.2", "Running", true, false);
        Pod draining = pod("b", "10.64.1.3", "Running", true, false);
        draining.getMetadata().setAnnotations(Map.of(Annotations.DRAINING_SINCE, "2026-01-01T00:00:00Z"));
        ApplicationRoutes routes =
                routes(application(List.of(GENERATED), Entrypoint.toPort(80)), List.of(staying, draining));

        assertThat(routes.paths().getFirst().endpoints())
                .extracting(Endpoint::address)
                .containsExactly("10.64.1.2");
        assertThat(routes.alive()).extracting(Endpoint::address).containsExactly("10.64.1.2", "10.64.1.3");
    }

    /** Kubernetes takes {@code Ready} back when it does not hear a node for a while; {@code ContainersReady} is the node's own word. */
    @Test
    void replicaServesWhileItsNodeIsNotHeardUnlessOthersAlsoDecide() {
        Pod unheard = pod("unheard", "10.64.1.2", "Running", false, false);
        Pod gated = pod("gated", "10.64.1.3", "Running", false, false);
        gated.setSpec(new PodSpecBuilder()
                .addNewReadinessGate("example.com/registered")
                .build());
        for (Pod pod : List.of(unheard, gated)) {
            pod.getStatus().getConditions().add(condition("ContainersReady", true));
        }

        ApplicationRoutes routes =
                routes(application(List.of(GENERATED), Entrypoint.toPort(80)), List.of(unheard, gated));

        assertThat(routes.paths().getFirst().endpoints())
                .extracting(Endpoint::replica)
                .containsExactly("unheard");
    }

    @Test
    void replicasOfAnOldVersionAreReachedByThePortsTheyHave() {
        Pod old = pod("a", "10.64.1.2", "Running", true, false);
        old.getMetadata()
                .setAnnotations(
                        Map.of(
                                Annotations.PORTS,
                                "{\"declared\":[8080],\"entrypoints\":[{\"path\":\"/\",\"pathType\":\"Prefix\",\"port\":8080}]}"));
        Pod updated = pod("b", "10.64.1.3", "Running", true, false);
        updated.getMetadata()
                .setAnnotations(
                        Map.of(
                                Annotations.PORTS,
                                "{\"declared\":[9090],\"entrypoints\":[{\"path\":\"/\",\"pathType\":\"Prefix\",\"port\":9090}]}"));

        ApplicationRoutes routes =
                routes(application(List.of(GENERATED), Entrypoint.toPort(9090)), List.of(old, updated));

        assertThat(routes.paths().getFirst().endpoints())
                .containsExactly(new Endpoint("10.64.1.2", 8080, "a"), new Endpoint("10.64.1.3", 9090, "b"));
        assertThat(routes.alive()).isEqualTo(routes.paths().getFirst().endpoints());
    }

    @Test
    void portsThatNobodyCanReadAreThoseOfTheEntrypoint() {
        Pod pod = pod("a", "10.64.1.2", "Running", true, false);
        pod.getMetadata().setAnnotations(Map.of(Annotations.PORTS, "8080"));

        assertThat(routes(application(List.of(GENERATED), Entrypoint.toPort(9090)), List.of(pod))
                        .alive())
                .containsExactly(new Endpoint("10.64.1.2", 9090, "a"));
    }

    @Test
    void orderOfPodsDoesNotMatter() {
        Pod a = pod("a", "10.64.1.2", "Running", true, false);
        Pod b = pod("b", "10.64.1.3", "Running", true, false);
        Application application = application(List.of(GENERATED), Entrypoint.toPort(80));

        assertThat(routes(application, List.of(a, b))).isEqualTo(routes(application, List.of(b, a)));
    }

    @Test
    void annotationChoosesTheBalancing() {
        Application application = application(List.of(GENERATED), Entrypoint.toPort(80));
        application.getMetadata().setAnnotations(Map.of(Annotations.BALANCING, "least-requests"));

        assertThat(routes(application, List.of()).paths().getFirst().balancing())
                .isEqualTo(Balancing.LEAST_REQUESTS);
    }

    @Test
    void applicationWithoutWantedReplicasIsStopped() {
        Application application = application(List.of(GENERATED), Entrypoint.toPort(80));
        assertThat(routes(application, List.of()).stopped()).isFalse();
        application.setSpec(application.getSpec().toBuilder().stopped(true).build());
        assertThat(routes(application, List.of()).stopped()).isTrue();
        application.setSpec(
                application.getSpec().toBuilder().stopped(false).replicas(0).build());
        assertThat(routes(application, List.of()).stopped()).isTrue();
    }

    /** Of what informers keep, as the router makes them. */
    private static ApplicationRoutes routes(Application application, List<Pod> pods) {
        return ApplicationRoutes.of(
                RoutedParts.reduced(application),
                pods.stream().map(RoutedParts::reduced).toList(),
                ZONE);
    }

    private static Application application(List<String> hosts, Entrypoint... entrypoints) {
        Application application = new Application();
        application.getMetadata().setName("shop");
        application.getMetadata().setNamespace("default");
        application.getMetadata().setCreationTimestamp("2026-01-01T00:00:00Z");
        application.setSpec(ApplicationSpec.of(ContainerSpec.of("web", "web:1"))
                .entrypoints(List.of(entrypoints))
                .build());
        ApplicationStatus none = ApplicationStatus.NONE;
        application.setStatus(new ApplicationStatus(
                none.phase(), "abcde", 1L, null, null, 1, 1, 1, null, hosts, List.of(), List.of(), List.of()));
        return application;
    }

    private static Pod pod(String name, String address, String phase, boolean ready, boolean ending) {
        return new PodBuilder()
                .withNewMetadata()
                .withName(name)
                .withDeletionTimestamp(ending ? "2026-01-01T00:00:00Z" : null)
                .endMetadata()
                .withNewStatus()
                .withPhase(phase)
                .withPodIP(address)
                .withConditions(new ArrayList<>(List.of(condition("Ready", ready))))
                .endStatus()
                .build();
    }

    private static PodCondition condition(String type, boolean holds) {
        return new PodConditionBuilder()
                .withType(type)
                .withStatus(holds ? "True" : "False")
                .build();
    }
}
