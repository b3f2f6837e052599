// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.wallet.HexArguments;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.contract.Terms;
import net.statemesh.validator.NetworkFiles;
import net.statemesh.validator.ValidatorErrors;
import net.statemesh.validator.genesis.NetworkAccess;
import net.statemesh.validator.genesis.NetworkDescription;
import net.statemesh.validator.genesis.NetworkFile;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code statemesh chain publish NETWORK}. */
@Command(
        description =
                "Write into the network file what new machines and zones need to join. The genesis hash stays the same.",
        mixinStandardHelpOptions = true)
public final class ChainPublishCommand implements Callable<Integer> {
    private static final long DISPUTE_SECONDS = Terms.DEFAULT_DISPUTE_MINUTES * 60L;
    private static final long BOND_MICROS = Terms.DEFAULT_BOND_DOLLARS * 1_000_000L;

    private final Session session;

    @Parameters(paramLabel = "NETWORK", description = "The network file.")
    private Path file = Path.of("");

    @Option(
            names = "--peer",
            paramLabel = "ID@HOST:PORT",
            description = "Add a bootstrap node, as 'chain join' prints it; repeatable.")
    private List<String> peers = new ArrayList<>();

    @Option(
            names = "--rpc",
            paramLabel = "URL",
            description =
                    "Set the public JSON-RPC URLs that 'node join' trusts; repeatable. Earlier releases cannot read such a file.")
    private List<String> rpc = new ArrayList<>();

    @Option(
            names = "--stablecoin",
            paramLabel = "ADDRESS",
            description = "The token in which new zones are paid, which is 'home.token' in a bridge's route file.")
    private @Nullable String stablecoin;

    @Option(
            names = "--arbiter",
            paramLabel = "ADDRESS",
            description = "The account that decides disputes in new zones.")
    private @Nullable String arbiter;

    public ChainPublishCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        NetworkDescription network = NetworkFile.readChecked(file);
        NetworkAccess access = changed(NetworkFile.readAccess(file));
        NetworkFiles.write(file, network, access);
        access.peers().forEach(peer -> session.console().result("Peer         " + peer));
        access.rpc().forEach(url -> session.console().result("RPC          " + url));
        if (access.billing() != null) {
            session.console()
                    .result("Stablecoin   " + access.billing().stablecoin() + "\nArbiter      "
                            + access.billing().arbiter());
        }
        return 0;
    }

    private NetworkAccess changed(NetworkAccess before) {
        Optional<NetworkAccess.Billing> terms = Optional.ofNullable(before.billing());
        try {
            return new NetworkAccess(
                    NetworkAccess.merged(before.peers(), peers),
                    stablecoin == null && arbiter == null
                            ? before.billing()
                            : new NetworkAccess.Billing(
                                    address("--stablecoin", stablecoin, terms.map(NetworkAccess.Billing::stablecoin)),
                                            address("--arbiter", arbiter, terms.map(NetworkAccess.Billing::arbiter)),
                                    terms.map(NetworkAccess.Billing::disputeSeconds)
                                                    .orElse(DISPUTE_SECONDS),
                                            terms.map(NetworkAccess.Billing::bondMicros)
                                                    .orElse(BOND_MICROS)),
                    rpc.isEmpty() ? before.rpc() : rpc);
        } catch (IllegalArgumentException e) {
            throw new StateMeshException(
                    ValidatorErrors.BAD_NETWORK,
                    "'" + file + "' was not changed.",
                    List.of(String.valueOf(e.getMessage())),
                    List.of("statemesh chain publish --help"),
                    e);
        }
    }

    private static Address address(String option, @Nullable String given, Optional<Address> present) {
        return given != null
                ? HexArguments.address(option, given)
                : present.orElseThrow(
                        () -> new IllegalArgumentException(option + " is missing, and the file has no value for it"));
    }
}
