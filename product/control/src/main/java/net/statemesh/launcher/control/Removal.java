// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.role.RoleClient;

/** Tells whether the zone has removed a control machine. Its own etcd member has exited by then, so only its peers know. */
public final class Removal {
    private static final int REQUEST_MILLIS = 3_000;

    private Removal() {}

    /** Returns false if no peer responds. */
    public static boolean isConfirmed(ControlMachine machine) {
        for (ControlMember peer : machine.record().peers()) {
            try (KubernetesClient remote =
                    RoleClient.of(peer.apiUrl(), machine.folder().pki(), ZoneIdentity.ADMIN.name())) {
                remote.getConfiguration().setRequestRetryBackoffLimit(0);
                remote.getConfiguration().setRequestTimeout(REQUEST_MILLIS);
                List<ControlMember> members = ControlMembers.read(remote);
                return !members.isEmpty() && !members.contains(machine.record().self());
            } catch (KubernetesClientException _) {
                // The next peer may respond.
            }
        }
        return false;
    }
}
