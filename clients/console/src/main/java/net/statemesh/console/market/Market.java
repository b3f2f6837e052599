// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.market;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import net.statemesh.payments.PaymentErrors;
import org.jspecify.annotations.Nullable;

/**
 * Maps the paths below {@code /api/market} to their handlers. Payments wait for blocks, so they have a limit of their
 * own and cannot starve reads.
 */
public final class Market {
    private static final int MAX_READS = 8;
    private static final int MAX_PAYMENTS = 8;
    private static final long MAX_WAIT_SECONDS = 5;

    /** The zone's services, as the console's server reaches them. */
    public interface Sources {
        String zone();

        Optional<String> chainUrl();

        /** Calls the billing API anonymously. The result is empty in a zone without billing. */
        Optional<JsonNode> billing(String method, String path, @Nullable JsonNode body);

        /** Reads from the Kubernetes API as the console. The result is empty if the object does not exist. */
        Optional<JsonNode> read(String path);

        /** The zone folder that has the bridge's route. */
        Optional<Path> bridgeFolder();
    }

    private final Semaphore reads = new Semaphore(MAX_READS, true);
    private final Semaphore payments = new Semaphore(MAX_PAYMENTS, true);
    private final Explorer explorer;
    private final Towers towers;
    private final Wallets wallets;
    private final Transfers transfers;
    private final Reputations reputations;
    private final Recent zones;
    private final Recent election;
    private final Recent blocks;
    private final Recent bridge;

    public Market(Sources sources) {
        ZoneChain chain = new ZoneChain(sources);
        explorer = new Explorer(chain);
        towers = new Towers(chain);
        wallets = new Wallets(chain);
        transfers = new Transfers(chain);
        reputations = new Reputations(sources);
        zones = new Recent(Duration.ofSeconds(10), new Zones(chain)::all);
        election = new Recent(Duration.ofSeconds(2), towers::all);
        blocks = new Recent(Duration.ofSeconds(1), explorer::latest);
        bridge = new Recent(Duration.ofSeconds(2), transfers::status);
    }

    /** Blocks until the result is known, and throws a StateMeshException on failure. */
    public JsonNode handle(String method, String path, JsonNode body) {
        List<String> parts = List.of(path.replaceFirst("^/", "").split("/", 2));
        String id = parts.getLast();
        return switch (method + " " + parts.getFirst() + (parts.size() == 1 ? "" : "/ID")) {
            case "GET zones" -> limited(reads, zones);
            case "GET towers" -> limited(reads, election);
            case "GET blocks" -> limited(reads, blocks);
            case "GET bridge" -> limited(reads, bridge);
            case "GET bridge/ID" -> limited(payments, () -> transfers.ofWallet(Fields.address("wallet", id)));
            case "GET reputation" -> limited(reads, reputations::all);
            case "GET reputation/ID" -> limited(reads, () -> reputations.of(id));
            case "GET towers/ID" -> limited(reads, () -> towers.growth(Fields.address("operator", id)));
            case "GET blocks/ID" -> limited(reads, () -> explorer.block(id));
            case "GET transactions/ID" -> limited(reads, () -> explorer.transaction(Fields.hash("transaction", id)));
            case "GET wallets/ID" -> limited(reads, () -> wallets.summary(Fields.address("wallet", id)));
            case "GET transfers/ID" -> limited(payments, () -> transfers.follow(Fields.hash("transaction", id)));
            case "POST payments" -> limited(payments, () -> wallets.pay(Payment.of(body)));
            case "POST transfers" -> limited(payments, () -> transfers.start(Payment.of(body)));
            default ->
                throw PaymentErrors.error(PaymentErrors.INVALID, "The console has no such request.", "reload the page");
        };
    }

    private static JsonNode limited(Semaphore permits, Supplier<JsonNode> work) {
        try {
            if (permits.tryAcquire(MAX_WAIT_SECONDS, TimeUnit.SECONDS)) {
                try {
                    return work.get();
                } finally {
                    permits.release();
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        throw ZoneChain.unavailable(
                "The console is busy with other requests to the chain.", "try again in a few seconds");
    }
}
