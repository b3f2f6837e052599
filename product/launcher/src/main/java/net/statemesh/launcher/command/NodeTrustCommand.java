// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import net.statemesh.cli.Session;
import net.statemesh.client.KeyFile;
import net.statemesh.identity.PemFiles;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.client.NodeTrust;
import net.statemesh.launcher.folder.NodePaths;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code statemesh node trust}. */
@Command(
        description = "Use it on a node or edge machine that has missed a rotation of the zone's keys.",
        mixinStandardHelpOptions = true)
public final class NodeTrustCommand implements Callable<Integer> {
    private final Session session;

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Parameters(
            paramLabel = "FILE",
            description = "The file pki/zone-ca.crt of a control machine, from the zone's administrator.")
    private Path file = Path.of("");

    public NodeTrustCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws IOException {
        RootOnly.require(session, command, "only root can change the machine's credentials.");
        NodePaths paths = NodePaths.MACHINE;
        NodeFolder.State state = paths.node()
                .state()
                .orElseThrow(() -> EnrollmentErrors.error(
                        EnrollmentErrors.INVALID,
                        "this machine has not enrolled in a zone.",
                        "statemesh node join --help"));
        new NodeTrust(paths.node()).replace(state, KeyFile.read(paths.nodeKey()), PemFiles.readCertificates(file));
        session.console()
                .done(state.grant().name() + " has new certificates, and its services reconnect within a minute");
        return 0;
    }
}
