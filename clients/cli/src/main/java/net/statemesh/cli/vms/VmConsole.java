// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.vms;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import net.statemesh.api.vm.RunnerPod;
import net.statemesh.cli.Environment;
import net.statemesh.cli.Session;
import net.statemesh.cli.apps.RawTerminal;
import net.statemesh.cli.client.RemoteCommand;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.ProjectVms;
import net.statemesh.cli.store.VmView;
import net.statemesh.machines.VmErrors;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vms console}. */
final class VmConsole extends VmVerb {
    /** Ctrl-], as in telnet and virsh. */
    private static final int DETACH_KEY = 0x1d;

    private static final int EXIT_NO_OUTPUT = 3;

    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the virtual machine.")
    private String name = "";

    @Option(names = "--log", description = "Print the recent output and exit.")
    private boolean logOnly;

    @Option(
            names = "--previous",
            description = "Print the last output of the run before the last stop or crash, and exit.")
    private boolean previous;

    VmConsole(Session session) {
        super(session);
    }

    @Override
    int run(ProjectVms machines, Console console) {
        Environment environment = session.environment();
        VmView machine = machines.find(name);
        if (previous) {
            return printPrevious(machines, machine);
        }
        if (logOnly) {
            try (RemoteCommand remote = machines.exec(
                    machine, false, environment, RunnerPod.SOCAT, "-u", "UNIX:" + RunnerPod.SCROLLBACK, "STDOUT")) {
                return remote.exitCode();
            }
        }
        console.progress("Attaching to the serial console of " + name + ". Press Ctrl-] to detach.");
        try (RawTerminal _ = environment.inIsTerminal() ? RawTerminal.enter() : null;
                RemoteCommand remote = machines.exec(
                        machine,
                        true,
                        environment,
                        RunnerPod.SOCAT,
                        "UNIX:" + RunnerPod.CONSOLE,
                        "STDIO,escape=" + DETACH_KEY)) {
            // Not every runtime passes on the end of the input, so it is sent as the detach key.
            InputStream keys =
                    new SequenceInputStream(environment.in(), new ByteArrayInputStream(new byte[] {DETACH_KEY}));
            Thread.ofPlatform().daemon().name("console input").start(() -> remote.pump(keys));
            return remote.exitCode();
        }
    }

    private int printPrevious(ProjectVms machines, VmView machine) {
        String script = "[ -f $0 ] || exit " + EXIT_NO_OUTPUT + "; exec " + RunnerPod.BUSYBOX + " cat $0";
        try (RemoteCommand remote = machines.exec(
                machine,
                false,
                session.environment(),
                RunnerPod.BUSYBOX,
                "sh",
                "-c",
                script,
                RunnerPod.PREVIOUS_SCROLLBACK)) {
            int exitCode = remote.exitCode();
            if (exitCode == EXIT_NO_OUTPUT) {
                throw VmErrors.of(
                        VmErrors.NOT_FOUND,
                        "The virtual machine '" + name
                                + "' has no output of a previous run: this is its first run, it has migrated, or its node has failed.",
                        "statemesh vms console " + name + " --log");
            }
            return exitCode;
        }
    }
}
