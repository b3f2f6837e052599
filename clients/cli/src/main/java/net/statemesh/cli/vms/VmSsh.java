// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.vms;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.vm.RunnerPod;
import net.statemesh.api.vm.VmSpec;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Environment;
import net.statemesh.cli.Session;
import net.statemesh.cli.ZoneContext;
import net.statemesh.cli.client.RemoteCommand;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.ProjectVms;
import net.statemesh.cli.store.VmView;
import net.statemesh.machine.SystemProgram;
import net.statemesh.machines.VmErrors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code vms ssh}. It runs OpenSSH with itself as the ProxyCommand. */
final class VmSsh extends VmVerb {
    private static final Duration SESSION_LIMIT = Duration.ofDays(365);
    private static final int MAX_PROBES = 100;

    /** Waits for a booting guest. It probes only until the first success, because sshd penalizes connections that do not authenticate. */
    private static final String PROXY = """
            for probe in $(seq %4$d); do
              if [ -e %3$s ] || %1$s -T20 -u %2$s,readbytes=1 STDOUT 2>/dev/null | grep -q .; then
                touch %3$s
                exec %1$s -b65536 %2$s,nodelay STDIO
              fi
              [ $probe != 1 ] || echo 'Waiting for the SSH server of the guest. To watch it boot, use: statemesh vms console' >&2
              sleep 2
            done
            echo 'The SSH server of the guest does not respond.' >&2
            exit 1
            """.formatted(
            RunnerPod.SOCAT, "TCP:127.0.0.1:" + VmSpec.SSH_PORT, RunnerPod.SCRATCH + "/ssh-responded", MAX_PROBES);

    @Parameters(
            index = "0",
            paramLabel = "[USER@]NAME",
            description = "The virtual machine, and the user in it (default: root).")
    private String target = "";

    @Parameters(
            index = "1..*",
            paramLabel = "ARGUMENT",
            description = "Options for ssh and a command to run, after --.")
    private List<String> arguments = new ArrayList<>();

    @Option(
            names = {"-i", "--identity"},
            paramLabel = "FILE",
            description = "Private key to authenticate with.")
    private @Nullable Path identity;

    @Option(
            names = "--stdio",
            description = "Connect standard input and output to the guest's SSH port, for use as a ProxyCommand.")
    private boolean stdio;

    VmSsh(Session session) {
        super(session);
    }

    @Override
    int run(ProjectVms machines, Console console) throws InterruptedException {
        int at = target.lastIndexOf('@');
        VmView machine = machines.find(target.substring(at + 1));
        ProjectVms.podOf(machine);
        if (stdio) {
            return proxy(machines, machine);
        }
        ProcessBuilder ssh = new ProcessBuilder(
                        command(machines.project(), machine, at < 0 ? "root" : target.substring(0, at)))
                .inheritIO();
        // The variable avoids quoting a path for both OpenSSH and the shell.
        ssh.environment().putIfAbsent("STATEMESH_COMMAND", "statemesh");
        ssh.environment().put(ZoneContext.PROJECT_VARIABLE, machines.project());
        Optional.ofNullable(session.options().data())
                .ifPresent(data -> ssh.environment()
                        .put(ZoneContext.DATA_VARIABLE, data.toAbsolutePath().toString()));
        try {
            return SystemProgram.of(ssh).limit(SESSION_LIMIT).run().exitCode();
        } catch (IOException _) {
            throw VmErrors.of(
                    CliErrors.LOCAL_FILE, "The program ssh cannot be started.", "sudo apt-get install openssh-client");
        }
    }

    /** The host key is recorded under the machine's UID, so a new machine with the same name causes no warning. */
    private List<String> command(String project, VmView machine, String user) {
        List<String> command = new ArrayList<>(List.of(
                "ssh",
                "-l",
                user,
                "-oProxyCommand=\"$STATEMESH_COMMAND\" vms ssh --stdio " + machine.name(),
                "-oHostKeyAlias=statemesh-" + machine.uid(),
                "-oStrictHostKeyChecking=accept-new"));
        if (identity != null) {
            command.addAll(List.of("-i", identity.toString()));
        }
        command.add(machine.name() + "." + project);
        command.addAll(arguments);
        return command;
    }

    private int proxy(ProjectVms machines, VmView machine) {
        Environment environment = session.environment();
        try (RemoteCommand remote = machines.exec(machine, true, environment, RunnerPod.BUSYBOX, "sh", "-c", PROXY)) {
            Thread.ofPlatform().daemon().name("ssh input").start(() -> remote.pump(environment.in()));
            return remote.exitCode();
        }
    }
}
