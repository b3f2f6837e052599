// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import net.statemesh.launcher.host.PackagedUnit;
import net.statemesh.launcher.invitation.ClusterAuthority;

/** The existing cluster that this machine joined with an earlier release, which it can still leave. */
record ClusterRecord(Agent agent, URI apiServer, ClusterAuthority authority) {
    /** What makes the machine a node. */
    enum Agent {
        KUBELET,
        K3S
    }

    static Optional<ClusterRecord> read() throws IOException {
        return NodeRecords.read(Places.CLUSTER, ClusterRecord.class);
    }

    /** The files with the node's certificate and key in PEM. */
    List<Path> credentials() {
        return switch (agent) {
            case KUBELET -> List.of(Places.DATA.resolve("kubelet/pki/kubelet-client-current.pem"));
            case K3S ->
                List.of(
                        Path.of("/var/lib/rancher/k3s/agent/client-kubelet.crt"),
                        Path.of("/var/lib/rancher/k3s/agent/client-kubelet.key"));
        };
    }

    Optional<NodeCredentials> validCredentials() {
        StringBuilder pem = new StringBuilder();
        try {
            for (Path file : credentials()) {
                pem.append(Files.exists(file) ? Files.readString(file) : "");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return NodeCredentials.parse(pem.toString(), Instant.now());
    }

    /** Stops the agent, so that it does not register the node again. */
    void stopAgent() {
        switch (agent) {
            case KUBELET -> {
                new PackagedUnit("statemesh-kubelet.service").stop();
                Kubelet.removePods();
            }
            case K3S -> new PackagedUnit("statemesh-k3s.service").stop();
        }
    }
}
