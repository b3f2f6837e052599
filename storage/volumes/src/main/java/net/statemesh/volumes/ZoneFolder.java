// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import net.statemesh.api.Labels;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.bucket.BucketStatus;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.volumes.backup.Bucket;
import net.statemesh.volumes.backup.S3Bucket;
import org.jspecify.annotations.Nullable;

/**
 * A backup folder in a bucket that the zone has created for backups. A customer's URL may not lead to a private address,
 * but the addresses used here come only from statuses, which customers cannot write. The project's object server is
 * addressed directly, as the master does, because the controller cannot reach the routers of every zone.
 */
final class ZoneFolder implements Bucket {
    /** A restore can outlast the server's pod, so the address is looked up again after this time. */
    private static final Duration MAX_ADDRESS_AGE = Duration.ofSeconds(5);

    private final KubernetesClient client;
    private final String project;
    private final String path;
    private final BackupAccess access;
    private @Nullable S3Bucket connection;
    private String address = "";
    private long foundAtNanos;

    private ZoneFolder(KubernetesClient client, String project, String path, BackupAccess access) {
        this.client = client;
        this.project = project;
        this.path = path;
        this.access = access;
    }

    /** Opens a folder of the project's backups in the zone, and passes any other URL to {@code others}. */
    static Bucket open(KubernetesClient client, String project, String url, BackupAccess access, Bucket.Opener others)
            throws IOException {
        Matcher parts = BackupAccess.URL.matcher(url);
        Optional<BucketStatus> bucket = client
                .resources(net.statemesh.api.bucket.Bucket.class)
                .inNamespace(project)
                .withLabel(Labels.VOLUME_BACKUPS)
                .list()
                .getItems()
                .stream()
                .map(each -> each.state())
                .filter(status -> status.url() != null && (url + "/").startsWith(status.url() + "/"))
                .findFirst();
        if (bucket.isEmpty() || !parts.matches()) {
            return others.open(url, access);
        }
        BackupAccess plain =
                new BackupAccess(access.region(), access.accessKey(), access.secretKey(), access.passphrase());
        return bucket.get().backend() == BucketStatus.Backend.ZONE
                ? new ZoneFolder(client, project, "/" + parts.group(3) + parts.group(4), plain)
                : new S3Bucket(url, plain, true);
    }

    private synchronized S3Bucket connection() throws IOException {
        if (connection != null && System.nanoTime() - foundAtNanos < MAX_ADDRESS_AGE.toNanos()) {
            return connection;
        }
        String found = serverAddress();
        foundAtNanos = System.nanoTime();
        if (connection == null || !found.equals(address)) {
            close();
            address = found;
            connection = new S3Bucket(
                    "http://" + (found.contains(":") ? "[" + found + "]" : found) + ":" + ObjectServerNames.PORT + path,
                    access,
                    true);
        }
        return connection;
    }

    private String serverAddress() throws IOException {
        try {
            return client
                    .pods()
                    .inNamespace(project)
                    .withLabel(Labels.APPLICATION, ObjectServerNames.NAME)
                    .list()
                    .getItems()
                    .stream()
                    .filter(pod -> !pod.isMarkedForDeletion() && StatusConditions.isReady(pod))
                    .flatMap(pod -> Stream.ofNullable(pod.getStatus().getPodIP()))
                    .findFirst()
                    .orElseThrow(() -> new IOException(
                            "the project's object server " + ObjectServerNames.NAME + " is not running"));
        } catch (KubernetesClientException e) {
            throw new IOException("the project's object server cannot be looked up: " + e.getMessage(), e);
        }
    }

    @Override
    public Optional<byte[]> get(String name, int maxBytes) throws IOException {
        return connection().get(name, maxBytes);
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        connection().put(name, content);
    }

    @Override
    public void delete(String name) throws IOException {
        connection().delete(name);
    }

    @Override
    public NavigableSet<String> list(String prefix) throws IOException {
        return connection().list(prefix);
    }

    @Override
    public synchronized void close() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
