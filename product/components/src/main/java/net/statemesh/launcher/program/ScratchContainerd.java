// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Daemon;
import net.statemesh.images.PauseImage;
import net.statemesh.launcher.containerd.ContainerdPaths;
import net.statemesh.launcher.containerd.PullFirewall;
import net.statemesh.launcher.containerd.RegistryMirrors;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.process.Command;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.SystemProgram;
import net.statemesh.node.ContainerdConfig;
import net.statemesh.node.cri.CriChannel;
import net.statemesh.node.cri.CriRuntime;
import net.statemesh.node.image.ScratchRuntime;
import net.statemesh.node.process.DiskUse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A second containerd for one pull. Its data lies in the folder of the node's containerd, so the disk limit counts it. */
final class ScratchContainerd implements ScratchRuntime {
    private static final Logger LOG = LoggerFactory.getLogger(ScratchContainerd.class);
    private static final String FOLDER = "scratch";
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration MAX_LIFETIME = Duration.ofHours(2);
    private static final Duration POLL = Duration.ofMillis(25);
    private static final int LOG_BYTES = 1_024;

    /** NRI would take over a socket of the node's containerd. */
    private static final String WITHOUT_NRI = """
            [plugins."io.containerd.nri.v1.nri"]
              disable = true
            """;

    private static final String REMOVE = """
            for mount in "$0"/tmpmounts/* "$0"/*/tmpmounts/*; do [ ! -d "$mount" ] || umount --lazy "$mount"; done
            exec rm -rf --one-file-system "$0" "$1"
            """;

    private final Path root;
    private final Path state;
    private final CriChannel channel;
    private final Thread parent;
    private volatile String log = "";

    /**
     * Where the containerds of one node keep their files, and how they run.
     *
     * @param root the data folder of the node's containerd
     * @param state its folder for sockets
     * @param registries its {@code config_path}
     * @param launcher turns containerd's command into the one that starts it
     */
    record Place(Path root, Path state, Path registries, UnaryOperator<List<String>> launcher) {}

    private ScratchContainerd(Place place) {
        String name = UUID.randomUUID().toString();
        root = place.root().resolve(FOLDER).resolve(name);
        state = place.state().resolve(FOLDER).resolve(name);
        channel = CriChannel.open(socket());
        parent = Thread.ofPlatform().daemon().name("scratch-containerd").unstarted(() -> run(place.launcher()));
    }

    /** Starts one on an enrolled node, behind the firewall of its pulls. */
    static ScratchContainerd start(NodePaths paths, String searchPath) throws IOException, InterruptedException {
        return start(new Place(
                paths.containerd(),
                ContainerdPaths.STATE,
                new RegistryMirrors(paths.node()).directory(),
                command -> PullFirewall.confine(Stream.concat(Stream.of("env", "PATH=" + searchPath), command.stream())
                        .toList())));
    }

    static ScratchContainerd start(Place place) throws IOException, InterruptedException {
        ScratchContainerd scratch = new ScratchContainerd(place);
        try {
            scratch.configure(place.registries());
            scratch.parent.start();
            scratch.awaitReady();
            return scratch;
        } catch (IOException | InterruptedException | RuntimeException e) {
            scratch.close();
            throw e;
        }
    }

    /** Removes what a killed agent or node service has left. */
    static void removeAll(Path root, Path state) {
        remove(root.resolve(FOLDER), state.resolve(FOLDER));
    }

    @Override
    public CriChannel channel() {
        return channel;
    }

    @Override
    public long usedBytes() {
        return DiskUse.bytes(List.of(root)).getOrDefault(root, Long.MAX_VALUE);
    }

    @Override
    public void close() {
        channel.close();
        if (parent.isAlive()) {
            parent.interrupt();
            Daemon.awaitEnd(parent);
        }
        remove(root, state);
    }

    private void configure(Path registries) throws IOException {
        Path unused = state.resolve("unused");
        ContainerdConfig config = new ContainerdConfig(
                root, state, socket(), unused, unused, unused, PauseImage.REFERENCE, registries, false, false);
        for (Path folder : List.of(root, state)) {
            Files.setPosixFilePermissions(Files.createDirectories(folder), AtomicFile.PROGRAM);
        }
        Files.writeString(config(), config.render() + ContainerdProgram.LOCAL_PULL + WITHOUT_NRI);
    }

    /** The kernel kills the process when this thread ends. It holds a lock on its folder until it has exited. */
    private void run(UnaryOperator<List<String>> launcher) {
        List<String> command = List.of(
                "setpriv",
                "--pdeathsig=KILL",
                "flock",
                "--no-fork",
                root.toString(),
                "containerd",
                "--config=" + config());
        try {
            log = SystemProgram.of(launcher.apply(command))
                    .limit(MAX_LIFETIME)
                    .keep(LOG_BYTES)
                    .run()
                    .output();
        } catch (IOException | InterruptedException e) {
            log = e.toString();
        }
    }

    private void awaitReady() throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        while (Files.notExists(socket()) || !responds()) {
            if (parent.join(POLL) || System.nanoTime() - startNanos > START_TIMEOUT.toNanos()) {
                throw new IOException("a temporary containerd did not start: " + log);
            }
        }
    }

    private boolean responds() {
        try {
            channel.forgetFailure();
            new CriRuntime(channel).images();
            return true;
        } catch (StateMeshException e) {
            if (CriChannel.isCallerGone()) {
                throw e;
            }
            return false;
        }
    }

    private Path socket() {
        return state.resolve("socket");
    }

    private Path config() {
        return state.resolve("config.toml");
    }

    /** A containerd that is killed while it unpacks leaves a mount. Unlike Java, rm deletes a tree of any depth. */
    private static void remove(Path folder, Path state) {
        if (Files.exists(folder)) {
            Command.Result removal = Command.attempt(
                    List.of("flock", folder.toString(), "sh", "-c", REMOVE, folder.toString(), state.toString()));
            if (!removal.succeeded()) {
                LOG.warn("folder={} not removed: {}", folder, removal.output());
            }
        }
    }
}
