// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.role.RoleClient;

/**
 * A client of a control machine's API server that follows renewed credentials, and that several loops can share. Closing a client can block
 * another thread's request forever, so a replaced client stays open until {@value #MAX_OPEN_CLIENTS} newer ones exist.
 */
final class AdministratorClient implements AutoCloseable {
    /** A key rotation changes the credentials a few times, so no request lasts for this many changes. */
    static final int MAX_OPEN_CLIENTS = 16;

    private static final int REQUEST_MILLIS = 5_000;
    private static final String IDENTITY = ZoneIdentity.ADMIN.name();

    private final ZoneFolder folder;
    private final Deque<KubernetesClient> clients = new ArrayDeque<>();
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
            if (clients.size() > MAX_OPEN_CLIENTS) {
                clients.removeFirst().close();
            }
        }
        return clients.getLast();
    }

    private String readCredentials() {
        StringBuilder contents = new StringBuilder();
        for (Path file : RoleClient.credentialFiles(folder.pki(), IDENTITY)) {
            try {
                contents.append(Files.readString(file));
            } catch (IOException e) {
                throw new KubernetesClientException("The credential file " + file + " is missing or unreadable.", e);
            }
        }
        return contents.toString();
    }

    @Override
    public synchronized void close() {
        clients.forEach(KubernetesClient::close);
        clients.clear();
    }
}
