// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.supervisor;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.process.ProcessIdentity;
import net.statemesh.launcher.process.ProcessTable;
import org.jspecify.annotations.Nullable;

/**
 * run/COMPONENT.json: what is known about one process, for everybody who comes later.
 *
 * @param pid zero while it does not run
 * @param startTicks with the pid, the identity of the process
 * @param since ISO 8601 instant of the last start
 * @param restarts starts after the first one, since {@code up}
 * @param version of the program and configuration it was started with
 * @param lastExit why it ended last time
 * @param sharedProcess the name of the process in which it runs as a thread, or null if it has its own
 */
public record ComponentRecord(
        String name,
        long pid,
        long startTicks,
        String since,
        List<String> command,
        int restarts,
        String version,
        @Nullable Exit lastExit,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String sharedProcess) {
    private static final Logger LOG = Logger.getLogger(ComponentRecord.class.getName());

    public ComponentRecord {
        command = List.copyOf(command);
        version = Objects.requireNonNullElse(version, "");
    }

    public ComponentRecord(
            String name,
            long pid,
            long startTicks,
            String since,
            List<String> command,
            int restarts,
            String version,
            @Nullable Exit lastExit) {
        this(name, pid, startTicks, since, command, restarts, version, lastExit, null);
    }

    /** The end of a process: ISO 8601 instant, and the reason in words. */
    public record Exit(String at, String reason) {}

    /** Reads a component's record. The restarts and the last exit of a shared process also count for its components. */
    public static Optional<ComponentRecord> read(ZoneFolder folder, String component) throws IOException {
        Optional<ComponentRecord> own = stored(folder, component);
        String process = own.map(ComponentRecord::sharedProcess).orElse(null);
        return process == null
                ? own
                : stored(folder, process).map(own.get()::within).or(() -> own);
    }

    private ComponentRecord within(ComponentRecord process) {
        Exit latest = Stream.concat(exit().stream(), process.exit().stream())
                .max(Comparator.comparing(exit -> Instant.parse(exit.at())))
                .orElse(null);
        return new ComponentRecord(
                name, pid, startTicks, since, command, restarts + process.restarts, version, latest, sharedProcess);
    }

    /** Reads a record as it is stored. A damaged one counts as absent, and its process is found otherwise. */
    public static Optional<ComponentRecord> stored(ZoneFolder folder, String component) throws IOException {
        try {
            return JsonFile.read(folder.componentRecord(component), ComponentRecord.class);
        } catch (StateMeshException e) {
            LOG.log(Level.WARNING, "component={0} event=record-damaged", component);
            return Optional.empty();
        }
    }

    /** A component that was not started yet. */
    static ComponentRecord waiting(ComponentSpec spec, Instant now) {
        return new ComponentRecord(spec.name(), 0, 0, now.toString(), spec.command(), 0, spec.version(), null);
    }

    /** A component whose process was just started. */
    public static ComponentRecord started(
            ComponentSpec spec, long pid, Instant now, int restarts, @Nullable Exit lastExit) {
        ProcessIdentity process = ProcessTable.identify(pid).orElse(new ProcessIdentity(pid, 0));
        return new ComponentRecord(
                spec.name(),
                process.pid(),
                process.startTicks(),
                now.toString(),
                spec.command(),
                restarts,
                spec.version(),
                lastExit,
                spec.sharedProcess());
    }

    public ProcessIdentity process() {
        return new ProcessIdentity(pid, startTicks);
    }

    @JsonIgnore
    public boolean isAlive() {
        return pid > 0 && ProcessTable.isAlive(process());
    }

    public ComponentRecord ended(Exit exit) {
        return new ComponentRecord(name, 0, 0, since, command, restarts, version, exit, sharedProcess);
    }

    public Optional<Exit> exit() {
        return Optional.ofNullable(lastExit);
    }
}
