// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import net.statemesh.cli.Session;
import net.statemesh.cli.chain.KeyPassword;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.launcher.chain.ChainJoin;
import net.statemesh.launcher.person.StepReporter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code statemesh chain join NETWORK}. */
@Command(
        description = {
            "Run a node of the network as a service of this machine. With --signer-key it is a validator, and otherwise a full node.",
            "Run the command again to apply a newer network file. Options that you leave out keep their values."
        },
        footer = {
            "",
            "Example:",
            "  sudo statemesh chain join network.json --signer-key signer.key --address 203.0.113.5"
        },
        mixinStandardHelpOptions = true)
public final class ChainJoinCommand implements Callable<Integer> {
    private static final int NAME_WIDTH = 10;

    private final Session session;

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Parameters(paramLabel = "NETWORK", description = "The network file.")
    private Path file = Path.of("");

    @Option(
            names = "--signer-key",
            paramLabel = "FILE",
            description =
                    "Key that signs events. The service keeps an unencrypted copy. Use a key on one machine only.")
    private @Nullable Path signerKey;

    @Option(
            names = "--address",
            paramLabel = "HOST",
            description =
                    "Name or IP address at which other nodes reach TCP port 5050 (default: the node is not advertised).")
    private @Nullable String address;

    @Option(
            names = "--rpc-listen",
            paramLabel = "ADDRESS:PORT",
            description = "Comma-separated addresses of the JSON-RPC API (default: 127.0.0.1:8545).")
    private @Nullable String rpcListen;

    @Mixin
    private final KeyPassword password = new KeyPassword();

    @Mixin
    private final OutputOption output = new OutputOption();

    public ChainJoinCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        RootOnly.require(session, command, "only root can install a service.");
        ChainJoin.Joined joined = new ChainJoin(
                        file,
                        Optional.ofNullable(signerKey)
                                .map(key -> new ChainJoin.Signer(password.unlock(session, key), key)),
                        Optional.ofNullable(address),
                        Optional.ofNullable(rpcListen))
                .run(new StepReporter(
                        line -> session.console().progress("  … " + line),
                        session.console()::done,
                        NAME_WIDTH,
                        Duration.ofMillis(500),
                        Duration.ofSeconds(10)));
        session.console()
                .result(
                        output.format().isDocument()
                                ? Documents.render(output.format(), joined)
                                : """
                Network   %s · chain id %d
                Genesis   %s
                Role      %s
                Peer      %s
                RPC       %s""".formatted(
                                                joined.network(),
                                                joined.chainId(),
                                                joined.genesis(),
                                                joined.signer().isEmpty()
                                                        ? "full node"
                                                        : "validator with the signer " + joined.signer(),
                                                joined.peer().isEmpty() ? "not advertised" : joined.peer(),
                                                joined.rpc()));
        session.console()
                .progress("The node syncs in the background. To follow it, run: statemesh chain status --rpc "
                        + joined.rpc());
        return 0;
    }
}
