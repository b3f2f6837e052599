// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.billing.BillingApi;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.tree.Leaves;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Mixin: selects a pot (a zone's escrow on the chain), and who pays the gas. With a file, a command works without the
 * zone. Callers close the pot.
 */
public final class PotOptions {
    @Option(
            names = "--pot",
            paramLabel = "FILE",
            description = "Use the pot in this file and do not contact the zone. You pay the gas.")
    private @Nullable Path potFile;

    @Option(
            names = "--leaves",
            paramLabel = "FILE",
            description = "Like --pot, with the output of 'settlement leaves'.")
    private @Nullable Path leavesFile;

    @Option(
            names = "--pay-gas",
            description = "Send the transaction yourself and pay its gas in MESH, instead of asking the zone.")
    private boolean paysGas;

    @Option(names = "--former", description = "Use the first-version pot from which the zone has migrated.")
    private boolean usesFormer;

    public boolean hasFile() {
        return potFile != null || leavesFile != null;
    }

    public ZonePot open(Session session, Chain chain) {
        return open(session, _ -> chain);
    }

    ZonePot open(Session session, Function<Optional<BillingApi>, Chain> chain) {
        return open(() -> billingOf(session), chain);
    }

    ZonePot open(Supplier<BillingApi> service, Function<Optional<BillingApi>, Chain> chain) {
        Optional<Leaves> leaves = Optional.ofNullable(leavesFile).map(file -> Json.read(file, Leaves.class));
        Optional<Pot> given = Optional.ofNullable(potFile)
                .map(file -> Json.read(file, Pot.class))
                .or(() -> leaves.map(Leaves::pot));
        if (given.isPresent() && usesFormer) {
            throw PaymentErrors.error(
                    PaymentErrors.INVALID, "--former cannot be combined with --pot or --leaves, which name their pot.");
        }
        if (given.isPresent()) {
            return new ZonePot(contract(chain.apply(Optional.empty()), given.get()), Optional.empty(), leaves, true);
        }
        BillingApi billing = service.get();
        try {
            ZonePot current = new ZonePot(
                    contract(
                            chain.apply(Optional.of(billing)),
                            Pot.parse(billing.get("/payments/pot").toString())),
                    Optional.of(billing),
                    leaves,
                    paysGas);
            return usesFormer ? current.requireFormer() : current;
        } catch (StateMeshException e) {
            billing.close();
            throw e;
        }
    }

    static BillingApi billingOf(Session session) {
        try (ApiClient api = session.api()) {
            return BillingApi.require(api);
        }
    }

    private static PaymentsContract contract(Chain chain, Pot pot) {
        return new PaymentsContract(chain.require(pot.chainId()), pot);
    }
}
