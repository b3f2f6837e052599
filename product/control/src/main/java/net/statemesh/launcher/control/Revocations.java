// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.URI;
import net.statemesh.cluster.kubernetes.AuthorizationFile;
import net.statemesh.join.grant.GrantStore;
import net.statemesh.join.protocol.ZoneProfile;
import net.statemesh.join.server.AccessDenial;
import net.statemesh.launcher.pki.ZonePki;

/** The revoked grants that a control machine's API server denies. The enrollment service keeps them up to date. */
public record Revocations(ControlMachine machine) {
    public AuthorizationFile file() {
        return new AuthorizationFile(machine.home("kubernetes"));
    }

    /** Writes the files that the API server needs to start. If the machine has no stored revocations, they deny all nodes. */
    public void ensure() throws IOException {
        file().useWebhook(
                        URI.create("https://127.0.0.1:" + ZoneProfile.ENROLLMENT_PORT + AccessDenial.PATH),
                        machine.address(),
                        machine.folder().certificate(ZonePki.ZONE_CA));
        file().ensure();
    }

    /** Admits the nodes that are not revoked. It precedes the start of the mesh, so that they are never denied there. */
    void load(KubernetesClient administrator) throws IOException {
        file().deny(new GrantStore(administrator).revokedGroups());
    }
}
