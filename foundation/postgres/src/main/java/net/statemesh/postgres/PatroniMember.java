// SPDX-License-Identifier: Apache-2.0
package net.statemesh.postgres;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.machine.AtomicFile;

/**
 * A {@link PostgresServer} that Patroni runs as a member of a synchronously replicated cluster. Patroni keeps its state
 * in the Kubernetes API. A member without data copies it from the primary, and never creates a database. It needs root.
 *
 * @param name a DNS label, which is also the name of the member's Pod
 * @param address an address on an encrypted network, at which the other members reach it
 * @param peers the addresses that members can have
 */
public record PatroniMember(PostgresServer server, String name, String address, List<String> peers) {
    private static final String CONFIG = "patroni.yml";

    /** Patroni's own copy goes straight into the data folder, which a power loss would leave unusable. */
    private static final String COPY_SCRIPT = """
            for option; do case $option in --connstring=*) primary=${option#*=} ;; esac; done
            cd "$HOME"
            rm -rf copy
            "$1/pg_basebackup" --pgdata=copy --checkpoint=fast --no-password --dbname="$primary"
            mv --no-target-directory copy data
            sync .
            """;

    /** Where Patroni keeps its state, and the PEM files with which it gets there. */
    public record Store(
            String apiServer, String namespace, String cluster, Path authority, Path certificate, Path key) {}

    /**
     * Returns the settings that Patroni reads from its store. Times are in seconds. There are no replication slots, because
     * a lost member's slot would fill the disk.
     *
     * @param isStrict whether commits wait while there is no standby
     */
    public static Map<String, Object> clusterSettings(boolean isStrict) {
        return Map.of(
                "ttl",
                20,
                "loop_wait",
                2,
                "retry_timeout",
                9,
                "master_start_timeout",
                10,
                "synchronous_mode",
                true,
                "synchronous_mode_strict",
                isStrict,
                // The synchronous standby has every acknowledged commit, however much else it lacks.
                "maximum_lag_on_failover",
                Long.MAX_VALUE,
                "postgresql",
                Map.of(
                        "use_slots",
                        false,
                        "parameters",
                        Map.of("max_connections", PostgresServer.MAX_CONNECTIONS, "wal_keep_size", "2GB")));
    }

    /** Returns the port of Patroni's REST API. */
    public static int apiPort(PostgresServer server) {
        return server.port() - 1;
    }

    /** Returns whether Patroni has taken over the server's data. */
    public static boolean hasRun(PostgresServer server) {
        return Files.exists(server.data().resolve("postgresql.base.conf"));
    }

    /** Prepares the data of a stopped server for replication. It can be repeated. */
    public static void adopt(PostgresServer server, String replicationPassword) throws IOException {
        server.runAlone(server.visible("data"), """
                do $$ begin create role replicator; exception when duplicate_object then null; end $$
                alter role replicator login replication password '%s'
                grant pg_read_all_stats to %s
                """.formatted(replicationPassword, server.database()));
    }

    /** Writes Patroni's files, and the script {@code patronictl} for the administrator. */
    public void configure(Store store, int majorVersion, String replicationPassword) throws IOException {
        server.createFolders();
        write("ca.crt", Files.readString(store.authority()));
        write("client.crt", Files.readString(store.certificate()));
        write("client.key", Files.readString(store.key()));
        write("kubeconfig", """
                current-context: local
                contexts: [{name: local, context: {cluster: local, user: local}}]
                clusters: [{name: local, cluster: {server: "%1$s", certificate-authority: "%2$s/ca.crt"}}]
                users: [{name: local, user: {client-certificate: "%2$s/client.crt", client-key: "%2$s/client.key"}}]
                """.formatted(store.apiServer(), server.visible("")));
        write("copy.sh", COPY_SCRIPT);
        write(CONFIG, patroniSettings(store, replicationPassword) + serverSettings(majorVersion, replicationPassword));
        String script = command("/usr/bin/patronictl", "-c", server.visible(CONFIG)).stream()
                .map(word -> "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" ", "#!/bin/sh\nexec ", " \"$@\"\n"));
        AtomicFile.write(
                server.home().resolve("patronictl"), script.getBytes(StandardCharsets.UTF_8), AtomicFile.PROGRAM);
    }

    public Path configFile() {
        return server.files().resolve(CONFIG);
    }

    /** Returns the command that becomes Patroni. */
    public List<String> command() throws IOException {
        return command("/usr/bin/patroni", server.visible(CONFIG));
    }

    private List<String> command(String... words) throws IOException {
        return server.unprivileged(Stream.concat(
                        Stream.of(
                                "env",
                                "-i",
                                "PATH=/usr/bin:/bin",
                                "LC_ALL=C.UTF-8",
                                "HOME=" + server.visible(""),
                                "KUBECONFIG=" + server.visible("kubeconfig")),
                        Stream.of(words))
                .toList());
    }

    private String patroniSettings(Store store, String password) {
        return """
                scope: "%1$s"
                name: "%2$s"
                kubernetes: {namespace: "%3$s", context: local, labels: {cluster-name: "%1$s"}}
                watchdog: {mode: "off"}
                restapi:
                  listen: "%4$s"
                  connect_address: "%4$s"
                  authentication: {username: patroni, password: "%5$s"}
                  allowlist: %6$s
                """.formatted(
                        store.cluster(),
                        name,
                        store.namespace(),
                        address + ":" + apiPort(server),
                        password,
                        list(peers.stream()));
    }

    /**
     * A former primary copies the data again. If a second failover interrupts pg_rewind, Patroni starts the half-rewritten
     * data, which never recovers. Patroni still uses the rewind user to compare timelines.
     */
    private String serverSettings(int majorVersion, String password) throws IOException {
        Stream<String> access = Stream.concat(
                Stream.of(
                        "local all postgres peer",
                        "host %1$s %1$s 127.0.0.1/32 scram-sha-256".formatted(server.database())),
                Stream.concat(Stream.of("127.0.0.1"), peers.stream())
                        .map(peer -> "host replication,template1 replicator " + peer + "/32 scram-sha-256"));
        return """
                postgresql:
                  listen: "127.0.0.1,%1$s"
                  connect_address: "%1$s"
                  data_dir: "%2$s/data"
                  pgpass: "%2$s/pgpass"
                  bin_dir: "%3$s"
                  database: template1
                  use_unix_socket: true
                  use_pg_rewind: false
                  remove_data_directory_on_diverged_timelines: true
                  create_replica_methods: [copy]
                  copy: {command: "sh -e %2$s/copy.sh %3$s"}
                  authentication:
                    superuser: {username: postgres}
                    replication: {username: replicator, password: "%4$s"}
                    rewind: {username: replicator, password: "%4$s"}
                  pg_hba: %5$s
                  parameters: {%6$s}
                """.formatted(
                        address + ":" + server.port(),
                        server.visible(""),
                        PostgresInstallation.ofMajor(majorVersion),
                        password,
                        list(access),
                        parameters());
    }

    private String parameters() throws IOException {
        Map<String, String> all = new TreeMap<>();
        PostgresServer.SETTINGS.stream()
                .map(flag -> flag.substring(2).split("=", 2))
                .forEach(pair -> all.put(pair[0], pair[1]));
        all.keySet().removeAll(Set.of("listen_addresses", "max_connections"));
        all.put("unix_socket_directories", server.visible(""));
        // Commits wait for this long when the synchronous standby is lost.
        all.put("wal_sender_timeout", "8s");
        all.put("wal_receiver_timeout", "8s");
        all.put("wal_retrieve_retry_interval", "1s");
        // A backup on a standby must not be cancelled.
        all.put("hot_standby_feedback", "on");
        // A primary that recovered without Patroni would show commits that its successor may lack.
        all.put("restart_after_crash", "off");
        return all.entrySet().stream()
                .map(each -> each.getKey() + ": \"" + each.getValue() + "\"")
                .collect(Collectors.joining(", "));
    }

    private static String list(Stream<String> items) {
        return items.collect(Collectors.joining("\", \"", "[\"", "\"]"));
    }

    /** The server's user writes the file, so that a link in its folder cannot redirect root. */
    private void write(String file, String text) throws IOException {
        server.run(
                text,
                "sh",
                "-ec",
                "umask 077; cat >\"$0.new\"; sync \"$0.new\"; mv \"$0.new\" \"$0\"",
                server.visible(file));
    }
}
