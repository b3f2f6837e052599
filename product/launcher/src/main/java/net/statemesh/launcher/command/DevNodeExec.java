// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.cli.Session;
import net.statemesh.launcher.folder.Engine;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.power.NamespaceMachine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code statemesh dev node exec NODE -- COMMAND}. */
@Command(
        description =
                "Works in a zone that was started with --engine kubernetes. The exit code is that of the command.",
        mixinStandardHelpOptions = true)
public final class DevNodeExec implements Callable<Integer> {
    private final Session session;

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Parameters(index = "0", paramLabel = "NODE", description = "Name of a virtual node, or control-1.")
    private String name = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "COMMAND",
            description = "The command and its arguments, after --.")
    private List<String> words = new ArrayList<>();

    public DevNodeExec(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        RootOnly.require(session, command);
        ZoneFolder folder = ZoneChoice.existing(session);
        Engine.KUBERNETES.require(folder, "dev node exec");
        return NamespaceMachine.named(folder, name)
                .process(words)
                .inheritIO()
                .start()
                .waitFor();
    }
}
