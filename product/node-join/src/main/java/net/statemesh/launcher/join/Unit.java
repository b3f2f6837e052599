// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.host.PackagedUnit;
import net.statemesh.launcher.process.Command;

/** The services of the package that make a node. */
enum Unit implements TowerUnit {
    TOWER,
    CONTAINERD,
    KUBELET,
    K3S;

    private static final int MAX_RESTARTS = 2;
    private static final int LOG_LINES = 12;

    @Override
    public String service() {
        return "statemesh-" + name().toLowerCase(Locale.ROOT) + ".service";
    }

    /**
     * Lets it run with these files, now and after every boot. One that runs with them already is left alone.
     *
     * @param write how a file is written, and so who may read it
     */
    @Override
    public void runWith(Map<Path, String> files, BiConsumer<Path, String> write) throws IOException {
        // a start by hand also lets systemd count restarts anew
        if (!areWritten(files) || restarts() > 0) {
            // first, so that an interruption never leaves it running with files that look as if it had read them
            stop();
            files.forEach(write);
        }
        Command.Result started = Command.attempt(unit().startCommand());
        if (!started.succeeded()) {
            throw failure(
                    "does not start: " + started.output().lines().findFirst().orElse(""));
        }
    }

    @Override
    public void stop() {
        unit().stop();
    }

    /** Fails with its last words when it keeps ending: waiting for it would be of no use. */
    @Override
    public void requireAlive() {
        if (restarts() >= MAX_RESTARTS) {
            throw failure("keeps exiting.");
        }
    }

    @Override
    public String logCommand() {
        return "journalctl -u " + service();
    }

    private int restarts() {
        String shown = Command.run(List.of("systemctl", "show", "--value", "--property=NRestarts", service()));
        return shown.lines()
                .filter(line -> line.matches("\\d{1,9}"))
                .mapToInt(Integer::parseInt)
                .sum();
    }

    private static boolean areWritten(Map<Path, String> files) throws IOException {
        for (Map.Entry<Path, String> file : files.entrySet()) {
            if (!Files.exists(file.getKey()) || !Files.readString(file.getKey()).equals(file.getValue())) {
                return false;
            }
        }
        return true;
    }

    private StateMeshException failure(String how) {

        return new StateMeshException(
                JoinErrors.UNIT_FAILS,
                service() + " " + how,
                unit().log(LOG_LINES),
                List.of(logCommand(), "then run the same command again"));
    }

    private PackagedUnit unit() {
        return new PackagedUnit(service());
    }
}
