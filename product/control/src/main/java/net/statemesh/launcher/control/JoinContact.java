// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.cluster.checks.ClockCheck;
import net.statemesh.cluster.etcd.EtcdServer;
import net.statemesh.cluster.kubernetes.KubernetesServers;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.role.RoleClient;

/** Finds the control machine through which a new one joins, and names a blocked port or a wrong clock before the membership changes. */
final class JoinContact {
    private static final Duration ADMISSION_TIMEOUT = EtcdFirewall.INTERVAL.multipliedBy(4);

    private JoinContact() {}

    /** @param credentials a folder with the administrator's certificate */
    static ControlMember find(
            ZoneFolder credentials, String address, List<ControlMember> candidates, ControlPlane plane)
            throws IOException {
        List<String> problems = new ArrayList<>();
        for (ControlMember candidate : candidates) {
            Optional<String> problem = blocked(candidate, ControlMachine.API_PORT)
                    .or(() -> apiProblem(credentials, candidate, plane.clock()));
            if (problem.isEmpty()) {
                problem = etcdProblem(credentials, address, candidate, plane);
            }
            if (problem.isEmpty()) {
                return candidate;
            }
            problems.add(candidate.name() + " at " + candidate.address() + ": " + problem.get());
        }
        throw new StateMeshException(
                ClusterErrors.UNREACHABLE,
                "no other control machine in the backup can be reached.",
                problems,
                List.of(
                        "open TCP ports 2379, 2380 and 6443 between the control machines",
                        "check that zone-maintenance runs there, because it admits new machines to etcd",
                        "use a new backup of a working control machine",
                        "if none is left: statemesh zone restore FILE"));
    }

    /** Announces this machine, and waits until the member's {@link EtcdFirewall} admits it. */
    private static Optional<String> etcdProblem(
            ZoneFolder credentials, String address, ControlMember member, ControlPlane plane) throws IOException {
        ControlProgress progress =
                new ControlProgress(plane.progress().waiting(), plane.progress().finished(), ADMISSION_TIMEOUT);
        try (KubernetesClient remote = RoleClient.of(member.apiUrl(), credentials.pki(), ZoneIdentity.ADMIN.name())) {
            progress.retry(
                    KubernetesServers.API_SERVER,
                    () -> EtcdSources.announce(
                            remote,
                            address,
                            ControlMembers.read(remote),
                            plane.clock().instant()));
            progress.await(
                    EtcdServer.SERVICE,
                    () -> blocked(member, EtcdServer.CLIENT_PORT).or(() -> blocked(member, EtcdServer.PEER_PORT)));
            return Optional.empty();
        } catch (StateMeshException e) {
            return Optional.of(String.join("; ", e.evidence()));
        }
    }

    private static Optional<String> blocked(ControlMember member, int port) {
        return accepts(member.address(), port)
                ? Optional.empty()
                : Optional.of("TCP port " + port + " is blocked or closed");
    }

    private static boolean accepts(String address, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, port), HealthProbe.TIMEOUT_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static Optional<String> apiProblem(ZoneFolder credentials, ControlMember member, Clock clock) {
        try {
            HealthProbe.Response response = HealthProbe.get(credentials, member.apiUrl() + "/readyz/ping");
            ClockCheck.requireCloseTo(clock.instant(), response.date(), member.name());
            return response.status() == HttpURLConnection.HTTP_OK
                    ? Optional.empty()
                    : Optional.of("its API server responds with status " + response.status());
        } catch (IOException e) {
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                if (cause instanceof CertificateExpiredException || cause instanceof CertificateNotYetValidException) {
                    throw ClockCheck.wrong(
                            clock.instant(), "the certificate of " + member.name() + " is not valid at that time");
                }
            }
            return Optional.of("its API server does not respond as that of this zone: " + e.getMessage());
        }
    }
}
