// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.bridge;

import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.bridge.BridgeErrors;
import net.statemesh.bridge.route.Deployment;
import net.statemesh.bridge.route.Policy;
import net.statemesh.bridge.route.Route;
import net.statemesh.cli.Session;
import net.statemesh.cli.chain.AccountKey;
import net.statemesh.cli.wallet.HexArguments;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.Transactor;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code bridge deploy}. */
final class BridgeDeploy extends BridgeCommand {
    static final class Stablecoin {
        @Option(
                names = "--symbol",
                paramLabel = "SYMBOL",
                description = "Deploy a new stablecoin with this symbol, and its Payments contract.")
        String symbol = "";

        @Option(
                names = "--payments",
                paramLabel = "ADDRESS",
                description = "Use the stablecoin of this Payments contract, which has no bridge yet.")
        @Nullable
        String payments;
    }

    @Parameters(paramLabel = "POLICY", description = "JSON file with the attesters, guardians and limits.")
    private Path policyFile = Path.of("");

    @Option(
            names = "--token",
            required = true,
            paramLabel = "ADDRESS",
            description = "The dollar token on the other chain.")
    private String token = "";

    @ArgGroup(multiplicity = "1")
    private Stablecoin stablecoin = new Stablecoin();

    @Mixin
    private final AccountKey key = new AccountKey();

    BridgeDeploy(Session session) {
        super(session);
    }

    @Override
    int run() {
        Path file = routeFile;
        if (file == null || Files.exists(file)) {
            throw PaymentErrors.error(
                    BridgeErrors.BAD_ROUTE,
                    "--route must name a new file, to which the route is written.",
                    "--route route.json");
        }
        String payments = stablecoin.payments;
        if (payments == null && !stablecoin.symbol.matches("[A-Za-z0-9.]{2,11}")) {
            throw PaymentErrors.error(
                    PaymentErrors.INVALID,
                    "--symbol is '" + stablecoin.symbol + "', but it must be 2 to 11 letters, digits or dots.");
        }
        Policy policy = Json.read(policyFile, Policy.class);
        SigningKey installer = key.read(session);
        Deployment deployment = new Deployment(
                Transactor.shared(homeNode(), installer),
                Transactor.shared(foreign(), installer),
                HexArguments.address("--token", token),
                policy,
                session.console()::progress);
        Route route = payments == null
                ? deployment.withCurrentPayments(stablecoin.symbol)
                : deployment.forPayments(HexArguments.address("--payments", payments));
        Json.write(file, route);
        return report(
                Json.tree(route),
                "Wrote " + file + ". Payments is at " + route.payments()
                        + ".\nThese contracts have had no outside audit.");
    }
}
