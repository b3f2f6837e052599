// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.files.config.ConfigFiles;
import net.statemesh.files.config.Failure;
import net.statemesh.files.config.FileSystemAccess;
import net.statemesh.files.config.FilesErrors;
import net.statemesh.files.config.MountConfig;
import net.statemesh.files.config.MountFolder;
import net.statemesh.files.fuse.KernelMount;
import net.statemesh.machine.AtomicFile;

/**
 * Starts, restarts and stops one mount. It needs root.
 *
 * <p>A mount has two processes. The <em>holder</em> is a detached shell that mounts, keeps {@code /dev/fuse} open, and
 * restarts the daemon until the unmount, so the mount outlives both the daemon and the caller. All state is in the
 * folder, which holds secrets and is best on tmpfs.
 */
public final class Mount {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration POLL = Duration.ofMillis(20);
    private static final int LOG_LINES = 10;
    private static final String OPTIONS =
            "rootmode=40000,user_id=0,group_id=0,allow_other,default_permissions,nosuid,nodev,noatime";
    private static final String HOLDER = """
            cd "$4" && exec %1$d<>/dev/fuse || exit
            mount -i -n --no-canonicalize -t %2$s -o "fd=%1$d,$1,$2" statemesh "$3" || exit
            echo $$ > holder.new && mv holder.new holder.pid
            trap : USR1
            while :; do
              [ "$(wc -c < daemon.log)" -lt 1048576 ] || mv daemon.log daemon.log.1
              started=$(date +%%s)
              sh daemon.sh >> daemon.log 2>&1 &
              daemon=$!
              # A killed daemon cannot be reaped while one of its threads waits in the kernel for a request that only the next one can serve.
              (while sleep 2 && read -r _ _ state _ < /proc/$daemon/stat; do [ $state != Z ] || { kill -USR1 $$; exit; }; done) 2> /dev/null %1$d>&- &
              wait $daemon && exit
              [ $(($(date +%%s) - started)) -gt 1 ] || sleep 1
            done
            """.formatted(MountFolder.DESCRIPTOR, KernelMount.TYPE);

    private final MountFolder folder;
    private final List<String> holderPrefix;

    public Mount(Path stateFolder) {
        this(stateFolder, List.of());
    }

    /**
     * The prefix is a command that runs the holder, for example in another cgroup. It must keep the PID and mount
     * namespaces.
     */
    public Mount(Path stateFolder, List<String> holderPrefix) {
        folder = new MountFolder(stateFolder.toAbsolutePath().normalize());
        this.holderPrefix = List.copyOf(holderPrefix);
    }

    /** Returns a daemon command with the JVM and the class path of this process. */
    public static List<String> javaCommand() {
        String classPath = Stream.of(System.getProperty("java.class.path").split(":", -1))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(":"));
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-XX:+UseSerialGC",
                "-Xms32m",
                "-Xmx512m",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:-UsePerfData",
                "-cp",
                classPath,
                "net.statemesh.files.FilesMain");
    }

    /**
     * Mounts the file system, or throws the daemon's error and undoes the mount. A running mount stays mounted, and its
     * daemon restarts if the settings differ. Its mount point, its bucket URL, {@code readOnly} and whether it has a
     * service cannot change.
     *
     * @param daemonCommand runs {@code FilesMain}; the arguments {@code daemon STATE-FOLDER} are appended
     */
    public void start(MountConfig config, FileSystemAccess access, List<String> daemonCommand)
            throws IOException, InterruptedException {
        if (isRunning()) {
            if (update(config, access, daemonCommand)) {
                restart();
            }
            awaitDaemon(0);
            return;
        }
        startDetached(config, access, daemonCommand);
        boolean isStarted = false;
        try {
            awaitDaemon(0);
            isStarted = true;
        } finally {
            if (!isStarted) {
                abort();
            }
        }
    }

    /**
     * Like {@link #start}, but returns as soon as the kernel has the mount. System calls wait for the daemon, which
     * keeps trying to open the file system. {@link #failure} tells why it cannot.
     */
    public void startDetached(MountConfig config, FileSystemAccess access, List<String> daemonCommand)
            throws IOException, InterruptedException {
        if (isRunning()) {
            if (update(config, access, daemonCommand)) {
                terminateDaemon();
            }
            return;
        }
        if (folder.path().startsWith(config.mountPoint())) {
            throw FilesErrors.config("The state folder", folder.path(), "outside the mount point");
        }
        abort();
        if (KernelMount.isMounted(config.mountPoint())) {
            throw new StateMeshException(
                    FilesErrors.BUSY,
                    "A file system is already mounted at " + config.mountPoint() + ".",
                    "unmount it, or choose another folder");
        }
        Files.createDirectories(config.mountPoint());
        Files.createDirectories(folder.connection());
        Files.setPosixFilePermissions(folder.path(), AtomicFile.PROGRAM);
        store(config, access, daemonCommand);
        boolean isStarted = false;
        try {
            startHolder(config);
            isStarted = true;
        } finally {
            if (!isStarted) {
                abort();
            }
        }
    }

    /** Returns why the daemon has not yet been able to open the file system. */
    public Optional<StateMeshException> failure() throws IOException {
        try {
            return Optional.of(
                    ConfigFiles.parse(folder.failure().toString(), Files.readAllBytes(folder.failure()), Failure.class)
                            .exception());
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    /** Returns whether the holder runs and the file system is mounted. The daemon may be restarting. */
    public boolean isRunning() throws IOException {
        return holder().isPresent() && KernelMount.isMounted(config().mountPoint());
    }

    /** Replaces the daemon, which first tries to commit its buffered writes. Open files and locks stay valid. */
    public void restart() throws IOException, InterruptedException {
        long previous = readPid(folder.ready());
        terminateDaemon();
        awaitDaemon(previous);
    }

    private void terminateDaemon() throws IOException {
        Files.deleteIfExists(folder.failure());
        holder().stream().flatMap(ProcessHandle::children).forEach(ProcessHandle::destroy);
    }

    /** Unmounts, unless the mount is in use, and waits for the daemon, which runs until the last bind mount is gone. */
    public void stop() throws IOException, InterruptedException {
        if (Files.exists(folder.config())) {
            KernelMount.unmount(config().mountPoint(), false);
            if (Files.notExists(folder.ready())) {
                abort(); // No daemon has opened the file system, so nothing is buffered.
                return;
            }
            Instant deadline = Instant.now().plus(config().timeout()).plus(START_TIMEOUT);
            while (holder().isPresent()) {
                if (Instant.now().isAfter(deadline)) {
                    throw new StateMeshException(
                            FilesErrors.BUSY,
                            "The file system is still mounted elsewhere.",
                            logTail(),
                            List.of("remove its bind mounts"));
                }
                Thread.sleep(POLL);
            }
            clear();
        }
    }

    /** Kills the holder and the daemon, and detaches the mount. Open files fail, and buffered writes are lost. */
    public void abort() throws IOException {
        holder().ifPresent(holder -> {
            List<ProcessHandle> daemons = holder.descendants().toList();
            holder.destroyForcibly();
            daemons.forEach(ProcessHandle::destroyForcibly);
        });
        if (Files.exists(folder.config())) {
            KernelMount.unmount(config().mountPoint(), true);
        }
        clear();
    }

    /** Returns the daemon, if it has opened the file system. */
    public Optional<ProcessHandle> daemon() throws IOException {
        long pid = readPid(folder.ready());
        return holder().stream()
                .flatMap(ProcessHandle::children)
                .filter(child -> child.pid() == pid)
                .findFirst();
    }

    /** Stores the settings, and returns whether they have changed. */
    private boolean update(MountConfig config, FileSystemAccess access, List<String> daemonCommand) throws IOException {
        MountConfig running = config();
        if (!running.mountPoint().equals(config.mountPoint())
                || running.readOnly() != config.readOnly()
                || running.service().isEmpty() != config.service().isEmpty()
                || !ConfigFiles.read(folder.access(), FileSystemAccess.class)
                        .url()
                        .equals(access.url())) {
            throw new StateMeshException(
                    FilesErrors.BUSY,
                    folder.path() + " belongs to another mount, at " + running.mountPoint() + ".",
                    "unmount that one first");
        }
        return store(config, access, daemonCommand);
    }

    /** Returns whether any file has changed. */
    private boolean store(MountConfig config, FileSystemAccess access, List<String> daemonCommand) throws IOException {
        String script = Stream.concat(
                        daemonCommand.stream(),
                        Stream.of("daemon", folder.path().toString()))
                .map(word -> "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" ", "exec ", "\n"));
        Map<Path, byte[]> files = Map.of(
                folder.config(),
                ConfigFiles.bytes(config),
                folder.access(),
                ConfigFiles.bytes(access),
                folder.command(),
                script.getBytes(UTF_8));
        boolean hasChanged = false;
        for (Map.Entry<Path, byte[]> file : files.entrySet()) {
            if (Files.notExists(file.getKey()) || !Arrays.equals(Files.readAllBytes(file.getKey()), file.getValue())) {
                AtomicFile.write(file.getKey(), file.getValue(), AtomicFile.OWNER_ONLY);
                hasChanged = true;
            }
        }
        return hasChanged;
    }

    private void startHolder(MountConfig config) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(holderPrefix);
        command.addAll(List.of(
                "setsid",
                "--wait",
                "sh",
                "-c",
                HOLDER,
                "statemesh-files-holder",
                OPTIONS,
                config.readOnly() || config.service().isEmpty() ? "ro" : "rw",
                config.mountPoint().toString(),
                folder.path().toString()));
        Process launched = new ProcessBuilder(command)
                .redirectInput(new File("/dev/null"))
                .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.log().toFile()))
                .redirectErrorStream(true)
                .start();
        Instant deadline = Instant.now().plus(START_TIMEOUT);
        while (Files.notExists(folder.holderPid())) {
            if ((!launched.isAlive() && launched.exitValue() != 0)
                    || Instant.now().isAfter(deadline)) {
                throw notStarted();
            }
            Thread.sleep(POLL);
        }
    }

    private void awaitDaemon(long previousPid) throws IOException, InterruptedException {
        Instant deadline = Instant.now().plus(config().timeout()).plus(START_TIMEOUT);
        while (readPid(folder.ready()) == previousPid || daemon().isEmpty()) {
            boolean isOver = holder().isEmpty() || Instant.now().isAfter(deadline);
            Optional<StateMeshException> failure = failure();
            if (failure.isPresent()) {
                throw failure.get();
            }
            if (isOver) {
                throw notStarted();
            }
            Thread.sleep(POLL);
        }
    }

    private StateMeshException notStarted() throws IOException {
        return new StateMeshException(
                FilesErrors.MOUNT,
                "The mount's daemon did not start.",
                logTail(),
                List.of("run the command as root, on a machine with /dev/fuse"));
    }

    private List<String> logTail() throws IOException {
        List<String> lines = Files.exists(folder.log())
                ? new String(Files.readAllBytes(folder.log()), UTF_8).lines().toList()
                : List.of();
        return lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size());
    }

    /** Compares the arguments, because after a reboot the PID may belong to any process. */
    private Optional<ProcessHandle> holder() throws IOException {
        long pid = readPid(folder.holderPid());
        try {
            String arguments = new String(Files.readAllBytes(Path.of("/proc/" + pid + "/cmdline")), UTF_8);
            return arguments.contains("statemesh-files-holder") && arguments.endsWith("\0" + folder.path() + "\0")
                    ? ProcessHandle.of(pid)
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static long readPid(Path file) throws IOException {
        try {
            return Long.parseLong(Files.readString(file).strip());
        } catch (NoSuchFileException _) {
            return 0;
        }
    }

    private MountConfig config() {
        return ConfigFiles.read(folder.config(), MountConfig.class);
    }

    /** Removes everything but the log. */
    private void clear() throws IOException {
        if (Files.isDirectory(folder.connection())) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(folder.connection())) {
                for (Path file : files) {
                    Files.deleteIfExists(file);
                }
            }
        }
        for (Path file : List.of(folder.holderPid(), folder.access(), folder.config(), folder.command())) {
            Files.deleteIfExists(file);
        }
    }
}
