// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.cluster.checks.ClockCheck;
import net.statemesh.cluster.etcd.EtcdServer;
import net.statemesh.launcher.folder.ZoneFolder;

/** Finds the control machine through which a new one joins, and names a blocked port or a wrong clock before anything is changed. */
final class JoinContact {
    private JoinContact() {}

    /** @param credentials a folder with the administrator's certificate */
    static ControlMember find(ZoneFolder credentials, List<ControlMember> candidates, Clock clock) {
        List<String> problems = new ArrayList<>();
        for (ControlMember candidate : candidates) {
            Optional<String> problem = Stream.of(ControlMachine.API_PORT, EtcdServer.CLIENT_PORT, EtcdServer.PEER_PORT)
                    .filter(port -> !accepts(candidate.address(), port))
                    .findFirst()
                    .map(port -> "TCP port " + port + " is blocked or closed")
                    .or(() -> apiProblem(credentials, candidate, clock));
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
                        "use a new backup of a working control machine",
                        "if none is left: statemesh zone restore FILE"));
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
