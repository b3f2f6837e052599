// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.launcher.shared.SharedProcess;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the XDP filter attached on control and edge machines. The host of a local zone never runs it. */
final class ShieldProgram implements Program {
    static final String NAME = "shield";
    static final Role ROLE = new Role(
            Set.of("--address", "--ports", "--mode"),
            Set.of(),
            "--address IP --ports PORT,... --mode native|generic",
            ShieldProgram::run);

    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final Logger LOG = LoggerFactory.getLogger(ShieldProgram.class);

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(ROLE);
    }

    /** Many drivers reset the link to attach a native program, which would interrupt etcd. */
    @Override
    public List<ProcessDefinition> processes(Placement place) {
        return place instanceof Placement.OnControlMachine(ControlMachine machine)
                ? definition(machine.address(), machine.settings(), "generic")
                : List.of();
    }

    @Override
    public List<ProcessDefinition> onEdgeMachine(EdgeMachine machine) {
        return definition(machine.profile().address(), machine.profile().zone(), "native");
    }

    private static List<ProcessDefinition> definition(String address, ZoneSettings zone, String mode) {
        return List.of(ProcessDefinition.ofRole(
                        NAME,
                        "StateMesh XDP filter",
                        NAME,
                        "--address",
                        address,
                        "--ports",
                        ShieldPorts.ofRouter(zone),
                        "--mode",
                        mode)
                .sharing(SharedProcess.MACHINE));
    }

    /** A machine that cannot have the filter still serves, so a failure is logged, and a health check warns. */
    private static void run(RoleOptions options) throws IOException, InterruptedException {
        MachineShield shield = new MachineShield(options);
        try (RoleLife life = new RoleLife()) {
            do {
                try {
                    shield.attach();
                } catch (IOException | StateMeshException e) {
                    LOG.warn("event=filter-not-attached reason=\"{}\"", e.getMessage());
                }
            } while (!life.isSignalledWithin(INTERVAL));
            shield.detach();
        }
    }
}
