// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.down;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.cgroup.ZoneCgroups;
import net.statemesh.launcher.component.Component;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.folder.Engine;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.network.NodeMounts;
import net.statemesh.launcher.network.Underlay;
import net.statemesh.launcher.power.NamespaceMachine;
import net.statemesh.launcher.process.ProcessIdentity;
import net.statemesh.launcher.process.ProcessTable;
import net.statemesh.launcher.process.Termination;
import net.statemesh.launcher.program.Program;
import net.statemesh.launcher.program.Programs;
import net.statemesh.launcher.program.ValidatorProgram;
import net.statemesh.launcher.supervisor.ComponentRecord;
import net.statemesh.launcher.supervisor.SupervisorProcess;

/** Stops everything of a zone, in order, and keeps its data. Works from any state the zone is in. */
public final class Down {
    private static final long GRACE_MILLIS = 10_000;
    /** A process may start another while we look; after this many looks something is wrong. */
    private static final int MAX_SWEEPS = 20;

    private static final int EVIDENCE_PROCESSES = 5;

    /** What customers' containers get to end by themselves, whatever their pods ask for. */
    public static final Duration LONGEST_GRACE = Duration.ofSeconds(30);

    private final ZoneFolder folder;
    private final Duration longestGrace;

    public Down(ZoneFolder folder) {
        this(folder, LONGEST_GRACE);
    }

    public Down(ZoneFolder folder, Duration longestGrace) {
        this.folder = folder;
        this.longestGrace = longestGrace;
    }

    /** Stops the zone; the number of processes that had to be found and killed after the orderly part. */
    public int run() throws IOException {
        Optional<ZoneRecord> zone = Leftovers.readableZone(folder);
        new SupervisorProcess(folder).stop();
        if (zone.isPresent()) {
            stopInOrder(zone.get());
        }
        int swept = sweep();
        removeGround();
        forgetProcesses();
        return swept;
    }

    private void stopInOrder(ZoneRecord zone) throws IOException {
        if (Engine.of(folder) == Engine.KUBERNETES) {
            NamespaceMachine.shutDownAll(folder, zone, longestGrace);
            return;
        }
        Site site = new Site(folder, zone);
        // first of all, because the chain would count the slots that stopped towers miss
        for (Component validator : new ValidatorProgram().components(site)) {
            stop(validator.name());
        }
        for (Program program : Programs.SUPERVISED.reversed()) {
            program.beforeEnd(site, longestGrace);
            for (Component component : program.components(site)) {
                stop(component.name());
            }
        }
    }

    private void stop(String component) throws IOException {
        ComponentRecord.read(folder, component)
                .filter(ComponentRecord::isAlive)
                .ifPresent(record -> Termination.end(record.process(), GRACE_MILLIS));
    }

    private int sweep() throws IOException {
        int swept = 0;
        for (int round = 0; round < MAX_SWEEPS; round++) {
            List<ProcessIdentity> left = Leftovers.processes(folder).stream()
                    .filter(process -> process.pid() != ProcessHandle.current().pid())
                    .toList();
            if (left.isEmpty()) {
                return swept;
            }
            Termination.killAll(left);
            swept += left.size();
        }
        throw new StateMeshException(
                LauncherErrors.LEFT_BEHIND,
                "processes of the zone in " + folder.root() + " do not exit.",
                Leftovers.processes(folder).stream()
                        .limit(EVIDENCE_PROCESSES)
                        .map(process -> "pid " + process.pid() + ": "
                                + String.join(" ", ProcessTable.commandLine(process.pid())))
                        .toList(),
                List.of("inspect them with ps -fp PID, then run statemesh down again"));
    }

    private void removeGround() throws IOException {
        Optional<Integer> network = Leftovers.network(folder);
        NodeMounts.remove(folder);
        if (network.isPresent()) {
            new ZoneCgroups(network.get()).remove();
            Underlay.remove(network.get());
        }
    }

    private void forgetProcesses() throws IOException {
        Folders.deleteMatching(folder.run(), name -> name.endsWith(".json") || name.endsWith(".off"));
    }
}
