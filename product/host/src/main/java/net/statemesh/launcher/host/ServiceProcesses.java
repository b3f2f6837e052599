// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.host;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.cluster.Executable;
import net.statemesh.cluster.service.Service;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.process.ProcessIdentity;
import net.statemesh.launcher.process.ProcessTable;
import net.statemesh.launcher.shared.SharedProcess;
import net.statemesh.launcher.supervisor.ComponentRecord;
import net.statemesh.launcher.supervisor.SupervisorProcess;

/** Finds the processes of a machine's services. It asks systemd again only after a process has exited, so it can be polled. */
public final class ServiceProcesses {
    private final Path root;
    private final Optional<Executable> systemd;
    private final Map<String, ProcessIdentity> known = new HashMap<>();

    /** @param systemd empty if the supervisor runs the services of the state folder {@code root} */
    public ServiceProcesses(Path root, Optional<Executable> systemd) {
        this.root = root;
        this.systemd = systemd;
    }

    public static ServiceProcesses ofThisMachine() {
        return new ServiceProcesses(
                Host.SERVICES, Host.hasSystemd() ? Optional.of(Executable::system) : Optional.empty());
    }

    /** Returns the PID of each service and of the supervisor, or 0 for one that does not run. */
    public synchronized Map<String, Long> pids() throws IOException {
        Map<String, Long> pids = new LinkedHashMap<>();
        for (Service service : SharedServices.installedIn(root)) {
            pids.put(service.name(), pid(service));
        }
        pids.remove(RouterHandover.STANDBY, 0L); // It is about to start or to be removed.
        if (systemd.isEmpty() && !pids.isEmpty()) {
            pids.put(SupervisorProcess.NAME, recorded(root, SupervisorProcess.NAME));
        }
        return pids;
    }

    private long pid(Service service) throws IOException {
        String name = service.name();
        if (systemd.isEmpty()) {
            return recorded(root, name);
        }
        Optional<SharedProcess> shared = SharedProcess.of(service);
        if (shared.isPresent()) {
            return recorded(root.resolve("shared").resolve(shared.get().role()), name);
        }
        Optional<ProcessIdentity> process = Optional.ofNullable(known.get(name)).filter(ProcessTable::isAlive);
        if (process.isEmpty()) {
            String pid = systemd.get()
                    .run(List.of(
                            "systemctl", "show", "--property=MainPID", "--value", "statemesh-" + name + ".service"))
                    .output()
                    .strip();
            if (!pid.matches("\\d{1,9}")) {
                throw new IOException("systemctl does not report the process of " + name);
            }
            process = ProcessTable.identify(Long.parseLong(pid));
            process.ifPresent(found -> known.put(name, found));
        }
        return process.map(ProcessIdentity::pid).orElse(0L);
    }

    private static long recorded(Path folder, String name) throws IOException {
        return ComponentRecord.stored(new ZoneFolder(folder), name)
                .filter(ComponentRecord::isAlive)
                .map(ComponentRecord::pid)
                .orElse(0L);
    }
}
