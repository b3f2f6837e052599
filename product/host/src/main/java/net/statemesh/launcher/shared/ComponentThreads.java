// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.shared;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.logging.Level;
import java.util.logging.Logger;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Daemon;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.supervisor.ComponentSpec;
import net.statemesh.launcher.supervisor.LogRotation;
import net.statemesh.launcher.supervisor.SupervisorConfig;
import net.statemesh.machine.Parts;

/**
 * Keeps the components of a shared process running, as the supervisor does for processes. It follows its configuration file and the stop
 * markers, so that a component can be added, changed or stopped while the others continue. Only one thread may use it.
 */
public final class ComponentThreads implements AutoCloseable {
    static final Duration INTERVAL = Duration.ofMillis(200);
    private static final Logger LOG = Logger.getLogger(ComponentThreads.class.getName());
    /** The service manager kills the process soon after this. */
    private static final Duration CLOSING = Duration.ofSeconds(9);

    /** Runs the role that {@code run WORDS} names, until its {@link RoleLife} ends. */
    @FunctionalInterface
    public interface Roles {
        void run(List<String> words) throws Exception;

        /** Returns the prefixes of the loggers that a role uses. */
        default List<String> loggers(String role) {
            return List.of();
        }
    }

    private final Path file;
    private final String name;
    private final Roles roles;
    private final Clock clock;
    private final ZoneFolder folder;
    private final List<String> ownVersion;
    private final Parts parts = new Parts();
    private final Map<String, ComponentThread> components = new LinkedHashMap<>();
    private List<Object> fileVersion;
    private SupervisorConfig config;
    private boolean isUnreadable;

    public ComponentThreads(Path file, String name, Roles roles, Clock clock) throws IOException {
        this.file = file;
        this.name = name;
        this.roles = roles;
        this.clock = clock;
        fileVersion = fileVersion();
        config = JsonFile.read(file, SupervisorConfig.class).orElseThrow();
        folder = new ZoneFolder(Path.of(config.folder()));
        ownVersion = ownVersion();
        if (Files.notExists(folder.supervisorConfig())) {
            parts.keep(Daemon.start("log-rotation", Set.of(IOException.class), () -> {
                LogRotation.rotate(folder.logs());
                return Duration.ofMinutes(1);
            }));
        }
    }

    /**
     * Starts and stops components, without waiting for them. Returns false if the process must exit and be started again, because its own
     * definition has changed or because a component cannot be restarted inside it.
     */
    public boolean reconcile() {
        reload();
        if (!ownVersion().equals(ownVersion)) {
            LOG.info("event=exiting reason=\"the definition of this process has changed\"");
            return false;
        }
        Map<String, ComponentSpec> wanted = new HashMap<>();
        for (ComponentSpec spec : config.components()) {
            if (name.equals(spec.sharedProcess())
                    && !StopMarker.isSet(folder, spec.name())
                    && !folder.isAsleep(spec.name())) {
                wanted.put(spec.name(), spec);
                components.computeIfAbsent(
                        spec.name(), component -> new ComponentThread(component, folder, roles, clock));
            }
        }
        components.forEach((component, thread) -> thread.reconcile(wanted.get(component)));
        return components.values().stream().noneMatch(ComponentThread::needsNewProcess);
    }

    /** The components keep running while the file cannot be read. */
    private void reload() {
        try {
            List<Object> version = fileVersion();
            if (!version.equals(fileVersion)) {
                config = JsonFile.read(file, SupervisorConfig.class).orElse(config);
                fileVersion = version;
                isUnreadable = false;
            }
        } catch (IOException | StateMeshException e) {
            LOG.log(isUnreadable ? Level.FINE : Level.WARNING, "event=configuration-not-read", e);
            isUnreadable = true;
        }
    }

    private List<Object> fileVersion() throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        return List.of(attributes.fileKey(), attributes.lastModifiedTime());
    }

    private List<String> ownVersion() {
        return config.components().stream()
                .filter(spec -> spec.name().equals(name))
                .map(ComponentSpec::version)
                .toList();
    }

    @Override
    public void close() {
        parts.close();
        components.values().forEach(ComponentThread::signal);
        Instant deadline = Instant.now().plus(CLOSING);
        components.values().forEach(component -> component.awaitExit(deadline));
    }
}
