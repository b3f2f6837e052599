// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.evm.type.Word;
import net.statemesh.validator.NetworkFiles;
import net.statemesh.validator.ValidatorErrors;
import net.statemesh.validator.genesis.NetworkDescription;
import net.statemesh.validator.genesis.NetworkFile;
import net.statemesh.validator.genesis.ProductionNetwork;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code statemesh chain genesis FILE}. */
@Command(
        description = {
            "With --name, --chain-id, --governor and --validator, it creates FILE with rules for production.",
            "Without them, it checks FILE. Both print the genesis hash, which all founders should compare."
        },
        mixinStandardHelpOptions = true)
public final class ChainGenesisCommand implements Callable<Integer> {
    private final Session session;

    @Parameters(paramLabel = "FILE", description = "The network file.")
    private Path file = Path.of("");

    @ArgGroup(exclusive = false)
    private @Nullable GenesisOptions options;

    public ChainGenesisCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        GenesisOptions given = options;
        if (given != null && Files.exists(file)) {
            throw new StateMeshException(
                    ValidatorErrors.BAD_NETWORK,
                    "'" + file + "' already exists.",
                    List.of("a chain cannot start without its original network file, so none is overwritten"),
                    List.of("choose another name, or delete the file if no node has used it"));
        }
        NetworkDescription network =
                given == null ? NetworkFile.readChecked(file) : NetworkFile.checked(file, given.network());
        session.console().progress("Computing the genesis. The search for the Time Towers' prime can take a minute.");
        Word genesis = NetworkFiles.genesisHash(file, network);
        if (given != null) {
            NetworkFiles.write(file, network);
        }
        int failures = NetworkFiles.toleratedFailures(network);
        session.console().result("""
        Network      %s · chain id %d · protocol version %d
        Genesis      %s
        Start        %s
        Issuance     up to %.1f%% of the initial supply per year
        Validators   %d · %s""".formatted(
                        network.name(),
                        network.chainId(),
                        network.protocolVersion(),
                        genesis,
                        Instant.ofEpochSecond(network.startSeconds()),
                        ProductionNetwork.yearlyIssuancePercent(network),
                        network.founders().size(),
                        failures == 0
                                ? "a single failure can halt the chain"
                                : "the chain continues without any " + failures + " of them"));
        return 0;
    }
}
