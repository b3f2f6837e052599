// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mounts;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.files.Mount;
import net.statemesh.files.config.MountConfig;
import net.statemesh.files.config.MountFolder;

/**
 * Runs the daemon of each mount in the network namespace of its pod. The daemon then reaches exactly what the pod may
 * reach, whatever endpoint the customer has configured.
 *
 * @param dnsServer the address at which pods reach the node's DNS server
 */
record FuseMounter(String dnsServer) implements Mounter {
    private static final long CACHE_BYTES = 1L << 30;

    /** How long failures go unreported. The bucket is unreachable until a new pod has its network and policies. */
    private static final Duration OPEN_TIMEOUT = Duration.ofSeconds(45);

    private static final int MAX_CAUSE_LENGTH = 400;

    /**
     * Waits for a process in the control group of the pod $0, and becomes the command in that process's network
     * namespace. A kubelet mounts volumes before it creates the sandbox. The namespace is checked after it has been
     * opened, because the process ID may have been reused, and because the runtime puts a process into the group before
     * it leaves the node's namespace.
     */
    static final String ENTER_POD = """
            own=$(readlink /proc/self/ns/net) || exit
            pause=0.1 tries=0
            while :; do
              for groups in $(grep -ls "pod$0" /proc/[0-9]*/cgroup); do
                { command exec 4<"${groups%/cgroup}/ns/net"; } 2>/dev/null || continue
                found=$(readlink /proc/self/fd/4) && [ "$found" != "$own" ] && grep -qs "pod$0" "$groups" &&
                  exec nsenter --net=/proc/self/fd/4 sh -c 'exec "$@" 4<&-' sh "$@"
                exec 4<&-
              done
              [ $((tries += 1)) -lt 100 ] || pause=2
              sleep $pause
            done
            """;

    @Override
    public void start(Path state, Path cache, Publication publication) throws IOException {
        MountConfig config = new MountConfig(
                publication.target(),
                publication.service(),
                publication.pod(),
                cache,
                CACHE_BYTES,
                publication.readOnly(),
                0);
        try {
            new Mount(state)
                    .startDetached(config, publication.access().withPrivateEndpoints(true), command(publication));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the driver is stopping");
        }
    }

    @Override
    public boolean isRunning(Path state) throws IOException {
        return new Mount(state).isRunning();
    }

    @Override
    public Optional<String> rejection(Path state) throws IOException {
        Instant started =
                Files.getLastModifiedTime(new MountFolder(state).config()).toInstant();
        return new Mount(state)
                .failure()
                .filter(failure -> failure.code().kind() == ErrorKind.USER)
                .filter(_ -> started.plus(OPEN_TIMEOUT).isBefore(Instant.now()))
                .map(failure -> failure.sentence().replaceFirst("\\.$", ""))
                .map(cause -> cause.substring(0, Math.min(cause.length(), MAX_CAUSE_LENGTH)));
    }

    @Override
    public void abort(Path state) throws IOException {
        new Mount(state).abort();
    }

    private List<String> command(Publication publication) {
        return List.of(
                "sh",
                "-c",
                ENTER_POD,
                // The systemd cgroup driver writes a UID with underscores.
                publication.podUid().replace("-", "[-_]"),
                Path.of(System.getProperty("java.home", ""), "bin/java").toString(),
                "-XX:+UseSerialGC",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:-UsePerfData",
                "-Xms16m",
                "-Xmx256m",
                "--enable-native-access=ALL-UNNAMED",
                // It lets an operator tell the daemons of a node apart.
                "-Dstatemesh.pod=" + publication.podUid(),
                "-Djava.net.preferIPv4Stack=true",
                // The node's /etc/resolv.conf does not apply in the pod's namespace.
                "-Dorg.dnsjava.spi.enable=true",
                "-Ddns.server=" + dnsServer,
                "-Ddns.search=" + publication.project() + ".svc.cluster.local,svc.cluster.local,cluster.local",
                "-Ddns.ndots=3",
                "-Dsun.net.inetaddr.stale.ttl=86400",
                "-cp",
                classPath(),
                DaemonMain.class.getName());
    }

    /** Java uses the first resolver on the class path. */
    private static String classPath() {
        return Stream.of(System.getProperty("java.class.path", "").split(":", -1))
                .sorted(Comparator.comparing(entry -> !entry.matches(".*/dnsjava-[^/]*")))
                .collect(Collectors.joining(":"));
    }
}
