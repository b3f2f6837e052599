// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Session;
import net.statemesh.cli.billing.BillingApi;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.client.ChainClient;
import net.statemesh.client.TowerRegistry;
import net.statemesh.machine.Json;
import net.statemesh.payments.evm.Chain;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Mixin for {@code --rpc}, which selects the chain node. */
public final class ChainOption {
    /** Foundry's tools read the same variable. */
    private static final String VARIABLE = "ETH_RPC_URL";

    @Option(
            names = "--rpc",
            paramLabel = "URL",
            description =
                    "JSON-RPC URL of a chain node (default: $" + VARIABLE + ", or else the current zone's chain).")
    @Nullable
    private String rpc;

    public ChainClient client(Session session) {
        return new ChainClient(url(session));
    }

    /** Returns the node that the user has named, or else the zone's own chain through its billing service, or else the published node. */
    public Chain ofPayments(Session session, Optional<BillingApi> billing) {
        return billing.filter(_ -> !isNamed(session))
                .flatMap(BillingApi::ownChain)
                .orElseGet(() -> Chain.at(url(session)));
    }

    /** Opens the billing service for a user who has only the zone's credentials, and so no other way to its chain. The caller must close it. */
    public Optional<BillingApi> billingOfUser(Session session) {
        if (isNamed(session)
                || (session.context().data().isEmpty() && !session.context().isLoggedIn())) {
            return Optional.empty();
        }
        Path folder = session.context().credentialsFolder();
        if (Files.exists(folder.resolve("chain.json")) || Files.notExists(folder.resolve("kubeconfig"))) {
            return Optional.empty();
        }
        try (ApiClient api = session.api()) {
            return BillingApi.find(api);
        }
    }

    private boolean isNamed(Session session) {
        return rpc != null
                || !session.environment().variables().getOrDefault(VARIABLE, "").isEmpty();
    }

    private String url(Session session) {
        String chosen = rpc;
        if (chosen != null) {
            return chosen;
        }
        String variable = session.environment().variables().getOrDefault(VARIABLE, "");
        if (!variable.isEmpty()) {
            return variable;
        }
        if (session.context().data().isEmpty()
                && !session.context().isLoggedIn()
                && !TowerOptions.isOperatorMachine(session)) {
            throw new StateMeshException(
                    CliErrors.NO_ZONE,
                    "No chain node is chosen.",
                    List.of("no --rpc, no " + VARIABLE + ", and no current zone"),
                    List.of(
                            "add --rpc URL, or set " + VARIABLE,
                            "to use the chain of a zone: statemesh login, or --data DIR"));
        }
        if (session.context().isLoggedIn() || TowerOptions.isOperatorMachine(session) || lacksChainFile(session)) {
            TowerOptions.Place place = TowerOptions.usual(session);
            if (!place.rpc().isEmpty()) {
                return place.read(new TowerRegistry(place.rpc()), "--rpc URL")
                        .node()
                        .url();
            }
            if (session.context().data().isEmpty()) {
                throw new StateMeshException(
                        ChainErrors.NO_CHAIN,
                        "The zone " + place.zone() + " does not publish the address of a chain.",
                        List.of(),
                        List.of("--rpc URL"));
            }
        }
        return ofZone(session.context().zoneFolder());
    }

    /** A control machine without a chain node, and the folder of a login, find the address in the zone's settings. */
    private static boolean lacksChainFile(Session session) {
        Path folder = session.context().zoneFolder();
        boolean isLogin = Files.exists(folder.resolve("kubeconfig")) && Files.notExists(folder.resolve("zone.json"));
        return (isLogin || Files.exists(folder.resolve("control.json")))
                && Files.notExists(folder.resolve("chain.json"));
    }

    private static String ofZone(Path folder) {
        Path file = folder.resolve("chain.json");
        try {
            String known = Json.standard()
                    .readTree(Files.readAllBytes(file))
                    .path("rpc")
                    .asText();
            if (known.isEmpty()) {
                throw ChainErrors.zoneWithout(folder);
            }
            return known;
        } catch (NoSuchFileException e) {
            throw ChainErrors.zoneWithout(folder);
        } catch (IOException e) {
            throw new StateMeshException(
                    ChainErrors.NO_CHAIN, "'" + file + "' cannot be read.", List.of("" + e), List.of("--rpc URL"), e);
        }
    }
}
