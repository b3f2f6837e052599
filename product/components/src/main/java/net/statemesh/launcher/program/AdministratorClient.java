// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.role.RoleClient;

/**
 * A client of a control machine's API server that follows renewed credentials, and that several loops can share. Closing a client can block
 * another thread's request forever, so a replaced client stays open until {@link #close()}.
 */
final class AdministratorClient implements AutoCloseable {
    private static final int REQUEST_MILLIS = 5_000;
    private static final String IDENTITY = ZoneIdentity.ADMIN.name();

    private final ZoneFolder folder;
    private final List<KubernetesClient> clients = new ArrayList<>();
    private String credentials = "";

    AdministratorClient(ZoneFolder folder) {
        this.folder = folder;
    }

    synchronized KubernetesClient get() {
        String current = readCredentials();
        if (clients.isEmpty() || !current.equals(credentials)) {
            KubernetesClient client = RoleClient.of(ControlMachine.LOCAL_API, folder.pki(), IDENTITY);
            client.getConfiguration().setRequestRetryBackoffLimit(1);
            client.getConfiguration().setRequestTimeout(REQUEST_MILLIS);
            clients.add(client);
            credentials = current;
        }
        return clients.getLast();
    }

    private String readCredentials() {
        try {
            return Files.readString(folder.pki().resolve("zone-ca.crt"))
                    + Files.readString(folder.pki().resolve(IDENTITY + ".crt"))
                    + Files.readString(folder.pki().resolve(IDENTITY + ".key"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public synchronized void close() {
        clients.forEach(KubernetesClient::close);
        clients.clear();
    }
}
