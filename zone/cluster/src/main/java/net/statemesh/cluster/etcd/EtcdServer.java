// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.etcd;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import net.statemesh.cluster.Sha256;
import net.statemesh.cluster.service.Service;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.Json;

/**
 * The etcd member of a control machine. Clients and peers need a certificate of etcd's own CA, so a node's certificate
 * gives no access.
 *
 * @param home the folder for its configuration and data
 * @param pki the folder with {@code NAME.crt} and {@code NAME.key} of each identity
 * @param address the IP address at which other control machines reach it
 */
public record EtcdServer(Path binaries, Path home, Path pki, String name, String address) {
    public static final String SERVICE = "etcd";
    public static final String AUTHORITY = "etcd-ca";
    public static final String SERVER_IDENTITY = "etcd-server";
    public static final String CLIENT_IDENTITY = "etcd-client";
    public static final int CLIENT_PORT = 2379;
    public static final int PEER_PORT = 2380;
    public static final int STATUS_PORT = 2381;

    public static final long QUOTA_BYTES = 8L << 30;

    /** More than any zone writes. */
    private static final long REVISIONS_PER_SECOND = 100_000;

    public static String clientUrl(String address) {
        return "https://" + address + ":" + CLIENT_PORT;
    }

    static String peerUrl(String address) {
        return "https://" + address + ":" + PEER_PORT;
    }

    public Path data() {
        return home.resolve("data");
    }

    /**
     * Writes the configuration. etcd uses both arguments only while it has no data, so changing them does not restart
     * it.
     *
     * @param mayFound whether it may start an empty cluster; if a member that has lost its data did so, all nodes
     *     would stop their pods
     * @param peers the addresses of the other members by name, for a member that joins
     */
    public Service configure(boolean mayFound, Map<String, String> peers) throws IOException {
        ObjectNode config = Json.object()
                .put("name", name)
                .put("data-dir", data().toString())
                .put("listen-client-urls", clientUrl("0.0.0.0"))
                .put("advertise-client-urls", clientUrl(address))
                .put("listen-peer-urls", peerUrl("0.0.0.0"))
                .put("initial-advertise-peer-urls", peerUrl(address))
                .put("listen-metrics-urls", "http://127.0.0.1:" + STATUS_PORT)
                .put("enable-grpc-gateway", false)
                .put("quota-backend-bytes", QUOTA_BYTES)
                .put("snapshot-count", 10_000)
                .put("experimental-initial-corrupt-check", true)
                .put(
                        "experimental-watch-progress-notify-interval",
                        Duration.ofSeconds(5).toNanos())
                .put("log-level", "warn");
        for (String side : List.of("client", "peer")) {
            config.putObject(side + "-transport-security")
                    .put("cert-file", pki.resolve(SERVER_IDENTITY + ".crt").toString())
                    .put("key-file", pki.resolve(SERVER_IDENTITY + ".key").toString())
                    .put("trusted-ca-file", pki.resolve(AUTHORITY + ".crt").toString())
                    .put("client-cert-auth", true);
        }
        // etcd compares a peer's source address with the addresses in its certificate, unless it has none.
        // A machine with a floating address connects from another one.
        config.withObjectProperty("peer-transport-security")
                .put("client-cert-file", pki.resolve(CLIENT_IDENTITY + ".crt").toString())
                .put("client-key-file", pki.resolve(CLIENT_IDENTITY + ".key").toString());
        String revision = Sha256.of(config.toString());
        config.put("initial-cluster-state", mayFound ? "new" : "existing")
                .put("initial-cluster", initialCluster(peers));
        Path file = home.resolve("etcd.json");
        AtomicFile.write(
                file,
                Json.standard().writerWithDefaultPrettyPrinter().writeValueAsBytes(config),
                AtomicFile.OWNER_ONLY);
        return new Service(
                        SERVICE,
                        "StateMesh zone: etcd",
                        List.of(binaries.resolve("etcd").toString(), "--config-file=" + file),
                        Map.of(),
                        revision,
                        List.of("OOMScoreAdjust=-999", "IOSchedulingPriority=0"))
                .confinedTo(home);
    }

    /**
     * Creates the data of a new cluster with this one member. The revision is raised in proportion to the snapshot's
     * age, so it exceeds every revision that clients have seen since, even if the snapshot has been restored before.
     * Watches with an older revision must list again.
     */
    public void restore(Path snapshot, Duration age, Path target) throws IOException {
        restore(snapshot, age, target, true);
    }

    /** Creates the data of a new cluster with this one member from a stopped member's data, even if that has lost its quorum. */
    public void copyAlone(Path data, Path target) throws IOException {
        restore(data.resolve("member/snap/db"), Duration.ZERO, target, false);
    }

    /** Only a snapshot ends with a hash. */
    private void restore(Path snapshot, Duration age, Path target, boolean hasHash) throws IOException {
        EtcdClient.run(
                "restore the snapshot",
                List.of(
                        binaries.resolve("etcdutl").toString(),
                        "snapshot",
                        "restore",
                        snapshot.toString(),
                        "--data-dir=" + target,
                        "--name=" + name,
                        "--initial-cluster=" + initialCluster(Map.of()),
                        "--initial-cluster-token=" + UUID.randomUUID(),
                        "--initial-advertise-peer-urls=" + peerUrl(address),
                        "--bump-revision=" + Math.max(1, age.toSeconds()) * REVISIONS_PER_SECOND,
                        "--skip-hash-check=" + !hasHash,
                        "--mark-compacted"));
    }

    public EtcdClient client(String memberAddress) {
        return new EtcdClient(binaries, pki, memberAddress);
    }

    public EtcdClient localClient() {
        return client("127.0.0.1");
    }

    private String initialCluster(Map<String, String> peers) {
        Map<String, String> all = new TreeMap<>(peers);
        all.put(name, address);
        return all.entrySet().stream()
                .map(member -> member.getKey() + "=" + peerUrl(member.getValue()))
                .collect(Collectors.joining(","));
    }
}
