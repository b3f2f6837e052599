// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.KubernetesClient;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.role.RoleClient;
import org.jspecify.annotations.Nullable;

/** A client of a control machine's API server for one long-running loop. Close it after a failure, and its next use reads the renewed certificate. */
final class AdministratorClient implements AutoCloseable {
    private static final int REQUEST_MILLIS = 5_000;

    private final ZoneFolder folder;
    private @Nullable KubernetesClient client;

    AdministratorClient(ZoneFolder folder) {
        this.folder = folder;
    }

    synchronized KubernetesClient get() {
        if (client == null) {
            client = RoleClient.of(ControlMachine.LOCAL_API, folder.pki(), ZoneIdentity.ADMIN.name());
            client.getConfiguration().setRequestRetryBackoffLimit(1);
            client.getConfiguration().setRequestTimeout(REQUEST_MILLIS);
        }
        return client;
    }

    @Override
    public synchronized void close() {
        if (client != null) {
            client.close();
            client = null;
        }
    }
}
