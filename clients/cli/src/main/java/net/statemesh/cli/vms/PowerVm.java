// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.vms;

import java.time.Instant;
import net.statemesh.api.vm.VmSpec;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.ProjectVms;
import net.statemesh.cli.store.VmCost;
import net.statemesh.machine.Json;

/** {@code vms stop}, {@code vms start} and {@code vms restart}. */
final class PowerVm extends VmChange {
    enum Action {
        STOP,
        START,
        RESTART
    }

    private final Action action;

    PowerVm(Session session, Action action) {
        super(session);
        this.action = action;
    }

    @Override
    int run(ProjectVms machines, Console console) {
        return finish(machines, machines.change(name, (current, spec) -> {
            spec.put("stopped", action == Action.STOP);
            if (action != Action.STOP && current.spec().stopped()) {
                new VmCost(machines, console)
                        .admitChange(current.spec(), Json.standard().convertValue(spec, VmSpec.class));
            }
            if (action == Action.RESTART) {
                spec.put("restartNonce", Instant.now().toString());
            }
        }));
    }
}
