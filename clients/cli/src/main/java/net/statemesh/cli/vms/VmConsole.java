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
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vms console}. */
final class VmConsole extends VmVerb {
    /** Ctrl-], as in telnet and virsh. */
    private static final int DETACH_KEY = 0x1d;

    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the virtual machine.")
    private String name = "";

    @Option(names = "--log", description = "Print the recent output and exit.")
    private boolean logOnly;

    VmConsole(Session session) {
        super(session);
    }

    @Override
    int run(ProjectVms machines, Console console) {
        Environment environment = session.environment();
        VmView machine = machines.find(name);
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
}
