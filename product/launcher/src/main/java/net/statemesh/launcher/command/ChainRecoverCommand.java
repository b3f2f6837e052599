// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.client.ChainClient;
import net.statemesh.validator.NetworkFiles;
import net.statemesh.validator.core.Recovery;
import net.statemesh.validator.genesis.NetworkDescription;
import net.statemesh.validator.genesis.NetworkFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code statemesh chain recover FILE --rpc URL --remove ID}. */
@Command(
        description = {
            "It adds a recovery to the network file. Every node then needs that file and a restart.",
            "Use it only if the validators are lost for good, and all remaining operators agree."
        },
        mixinStandardHelpOptions = true)
public final class ChainRecoverCommand implements Callable<Integer> {
    private final Session session;

    @Parameters(paramLabel = "FILE", description = "The network file.")
    private Path file = Path.of("");

    @Option(
            names = "--rpc",
            required = true,
            paramLabel = "URL",
            description = "JSON-RPC URL of the halted node that has the highest block.")
    private String rpc = "";

    @Option(
            names = "--remove",
            required = true,
            split = ",",
            paramLabel = "ID",
            description = "Validators that lose their votes. They keep their stakes.")
    private List<Long> removed = new ArrayList<>();

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    public ChainRecoverCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        NetworkDescription network = NetworkFile.read(file);
        Recovery recovery =
                NetworkFiles.recovery(file, network, new ChainClient(rpc).call("statemesh_status"), removed);
        if (confirmation.given(
                session,
                "Continue the chain after block " + recovery.block() + " without validators " + recovery.removed()
                        + "? If they are still running elsewhere, this splits the chain.")) {
            NetworkFiles.write(file, network.with(recovery));
            session.console()
                    .result("Added a recovery at block " + recovery.block() + " (" + recovery.blockHash() + "). Copy '"
                            + file + "' to every node, and restart the nodes.");
        }
        return 0;
    }
}
