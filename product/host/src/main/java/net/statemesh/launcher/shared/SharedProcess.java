// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.shared;

import java.time.Clock;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.cluster.service.Service;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleLife;
import org.jspecify.annotations.Nullable;

/** A JVM that runs several components of a machine. Each component keeps its own name, log and record, and restarts alone. */
public enum SharedProcess {
    /** Runs the components that configure the machine, and therefore need all privileges of root. */
    MACHINE("machine-components"),
    /** Runs the controllers and servers of the control plane, which systemd confines. */
    CONTROL("control-components");

    /** systemd ignores settings that begin with X-. */
    private static final String SETTING = "X-SharedProcess=";

    private static volatile @Nullable String running;

    private final String role;

    SharedProcess(String role) {
        this.role = role;
    }

    /** Returns the name of its role, which on a control machine or a node is also that of its service. */
    public String role() {
        return role;
    }

    /** Marks a service, whose command must be a role of StateMesh, as a component of this process. */
    public Service adopt(Service service) {
        return runs(service) ? service : service.withUnitSettings(SETTING + role);
    }

    public boolean runs(Service service) {
        return service.unitSettings().contains(SETTING + role);
    }

    public static Optional<SharedProcess> of(Service service) {
        return Stream.of(values()).filter(process -> process.runs(service)).findFirst();
    }

    public static Optional<SharedProcess> named(String name) {
        return Stream.of(values()).filter(process -> process.role.equals(name)).findFirst();
    }

    /** Returns whether the caller is one of its components. */
    public boolean isThisProcess() {
        return role.equals(running);
    }

    /** Returns the role that runs the components which a {@link SupervisorConfig} assigns to the process {@code --name}. */
    public static Role role(ComponentThreads.Roles roles) {
        return new Role(Set.of("--config", "--name"), Set.of(), "--config FILE --name NAME", options -> {
            running = options.required("--name");
            ComponentLog.install();
            try (RoleLife life = new RoleLife();
                    ComponentThreads threads = new ComponentThreads(
                            options.file("--config"), options.required("--name"), roles, Clock.systemUTC())) {
                while (threads.reconcile()) {
                    if (life.isSignalledWithin(ComponentThreads.INTERVAL)) {
                        return;
                    }
                }
            }
        });
    }
}
