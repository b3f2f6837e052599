// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import net.statemesh.launcher.invitation.Invitation;
import net.statemesh.node.preflight.Check;

/** What makes this machine a node of a Kubernetes. */
sealed interface NodeAgent permits Kubelet, K3sAgent {
    static NodeAgent of(Invitation.Agent kind) {
        return switch (kind) {
            case KUBELET -> new Kubelet();
            case K3S -> new K3sAgent();
        };
    }

    Unit unit();

    /** Whether the machine has the programs for a cluster of this version. */
    List<Check> checks(String serverVersion);

    /** Configures and starts it; leaves alone what runs so already. */
    void start(Applicant applicant) throws IOException;

    /** Files that have the node's certificate and key in PEM, once the cluster has let it in. */
    List<Path> credentials();

    /** What is in these files now. */
    default Optional<NodeCredentials> validCredentials() {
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

    /** Stops it, so that it does not register the node again. */
    void stop();
}
