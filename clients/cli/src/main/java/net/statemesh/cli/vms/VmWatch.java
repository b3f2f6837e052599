// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.vms;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.vm.RunnerPod;
import net.statemesh.api.vm.VmStatus;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ObjectStates;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.ProjectVms;
import net.statemesh.cli.store.VmView;
import net.statemesh.machines.VmErrors;

/** Waits until a virtual machine is running, stopped or failed, and shows its progress. An instance serves one wait. */
final class VmWatch {
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);
    private static final int MAX_LINE_BYTES = 512;
    private static final Set<VmStatus.Phase> SETTLED =
            Set.of(VmStatus.Phase.RUNNING, VmStatus.Phase.STOPPED, VmStatus.Phase.FAILED);

    private final ProjectVms machines;
    private final Console console;
    private VmStatus status = VmStatus.NEW;
    private String state = "";
    private String importStep = "";

    VmWatch(ProjectVms machines, Console console) {
        this.machines = machines;
        this.console = console;
    }

    VmView await(String name, Duration timeout) {
        ObjectStates states = new ObjectStates(machines.api(), machines.path(), name);
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        for (long leftNanos = timeout.toNanos(); leftNanos > 0; leftNanos = deadlineNanos - System.nanoTime()) {
            try {
                Optional<VmView> settled = states.await(
                        Duration.ofNanos(Math.min(leftNanos, PROGRESS_INTERVAL.toNanos())),
                        found -> Optional.of(found.map(VmView::new).orElseGet(() -> machines.find(name)))
                                .filter(VmView::isObserved)
                                .filter(this::isSettled));
                if (settled.isPresent()) {
                    return settled.get();
                }
                showImport();
            } catch (StateMeshException e) {
                if (!ObjectStates.isPassing(e)) {
                    throw e;
                }
                state = show(state, e.sentence());
            }
        }
        throw timedOut(name, timeout, List.of(state));
    }

    static StateMeshException timedOut(String name, Duration timeout, List<String> evidence) {
        return new StateMeshException(
                VmErrors.TIMEOUT,
                "The change of '" + name + "' is not complete after " + timeout.toSeconds()
                        + " s. It continues in the background.",
                evidence,
                List.of("statemesh vms info " + name, "statemesh explain " + name));
    }

    private boolean isSettled(VmView machine) {
        status = machine.status();
        if (SETTLED.contains(status.phase())) {
            return true;
        }
        state = show(state, machine.state());
        return false;
    }

    private void showImport() {
        if (status.phase() == VmStatus.Phase.IMPORTING && status.pod() != null) {
            try (InputStream log = machines.api().stream(ApiPaths.pod(machines.project(), status.pod())
                    + "/log?tailLines=1&container=" + RunnerPod.CONTAINER)) {
                importStep = show(importStep, new String(log.readNBytes(MAX_LINE_BYTES), UTF_8).strip());
            } catch (IOException | StateMeshException _) {
                // The container has not started yet.
            }
        }
    }

    private String show(String previous, String line) {
        if (!line.isEmpty() && !line.equals(previous)) {
            console.progress("  " + line);
        }
        return line;
    }
}
