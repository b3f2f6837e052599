// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.market;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.bridge.BridgeErrors;
import net.statemesh.bridge.relay.Delivery;
import net.statemesh.bridge.relay.HttpAttesters;
import net.statemesh.bridge.relay.Sponsorship;
import net.statemesh.bridge.route.Bridge;
import net.statemesh.bridge.route.Direction;
import net.statemesh.bridge.route.Gateway;
import net.statemesh.bridge.route.Route;
import net.statemesh.bridge.route.Transfer;
import net.statemesh.bridge.route.TransferCalls;
import net.statemesh.bridge.route.TransferId;
import net.statemesh.bridge.service.DevBridge;
import net.statemesh.bridge.service.ProviderRpc;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Json;
import org.jspecify.annotations.Nullable;

/** Transfers through the zone's bridge, always to the sender's own address. */
final class Transfers {
    private static final int REQUESTS_PER_SECOND = 25;
    /**
     * Holds the JSON-RPC URL of the other chain, unless that is a local zone's second chain. The URL never leaves the
     * server.
     */
    private static final String FOREIGN_RPC = "bridge/foreign-rpc";

    /** Providers limit the range of a log query, so it is repeated with these numbers of blocks until one is accepted. */
    private static final List<Long> SEARCHED_BLOCKS = List.of(10_000_000L, 100_000L, 10_000L, 1_000L);

    private static final int MAX_LISTED = 10;

    private record Provider(String url, Chain chain) {}

    private final ZoneChain zone;
    private @Nullable Provider provider;

    Transfers(ZoneChain zone) {
        this.zone = zone;
    }

    JsonNode status() {
        Optional<Path> folder = folder();
        ObjectNode status = Json.object().put("enabled", folder.isPresent());
        if (folder.isPresent()) {
            Bridge bridge = bridge();
            Gateway.Status vault = bridge.vault().status();
            status.put("paused", vault.paused() || bridge.minter().status().paused())
                    .put("lockedMicros", vault.sentMicros() - vault.receivedMicros())
                    .put(
                            "developmentRpc",
                            DevBridge.in(folder.get()).map(DevBridge::rpcUrl).orElse(null))
                    .put("attesters", bridge.route().policy().attesters().size())
                    .put("threshold", bridge.route().policy().threshold())
                    .<ObjectNode>set("limits", Json.tree(bridge.route().policy().limits()))
                    .set("foreign", Json.tree(bridge.route().foreign()));
        }
        return status;
    }

    JsonNode start(Payment payment) {
        Bridge bridge = bridge();
        TransferCalls calls = new TransferCalls(bridge, payment.wallet());
        return switch (payment.kind()) {
            case "toWallet" -> transactions(calls.deposit(payment.wallet(), payment.micros(), Word.ZERO));
            case "toBalance" -> transactions(calls.deposit(payment.wallet(), payment.micros(), pot(bridge)));
            case "out" -> {
                // The deadline is also the salt, so a repeated request cannot withdraw twice.
                long deadline = payment.deadline(bridge.home());
                yield payment.signOrSend(
                        calls.withdrawal(payment.wallet(), payment.micros(), Word.of(deadline), deadline),
                        deadline,
                        call -> sponsor(bridge, call, payment));
            }
            default -> throw Fields.invalid("kind", payment.kind(), "it must be toWallet, toBalance or out");
        };
    }

    /** A wallet's balance on the other chain, and its newest transfers in each direction. */
    JsonNode ofWallet(Address wallet) {
        Bridge bridge = bridge();
        BigInteger scale = bridge.vault().contract().view("scale").asWord().toBigInteger();
        ObjectNode result = Json.object()
                .put("foreignMicros", bridge.vault().token().balance(wallet).divide(scale));
        ArrayNode transfers = result.putArray("transfers");
        for (Direction direction : Direction.values()) {
            recent(bridge.source(direction), wallet).reversed().stream()
                    .limit(MAX_LISTED)
                    .forEach(transfer -> transfers
                            .addObject()
                            .put("id", new TransferId(direction, transfer.id()).toString())
                            .put("direction", direction.name().toLowerCase(Locale.ROOT))
                            .put("amountMicros", transfer.amountMicros())
                            .put("paid", bridge.target(direction).nextIncomplete(transfer.id()) != transfer.id()));
        }
        return result;
    }

    private static List<Transfer> recent(Gateway source, Address wallet) {
        long head = source.chain().block().number();
        for (Iterator<Long> ranges = SEARCHED_BLOCKS.iterator(); ; ) {
            try {
                return source.sentBy(wallet, Math.max(0, head - ranges.next() + 1), head);
            } catch (StateMeshException e) {
                if (!ranges.hasNext()) {
                    throw e;
                }
            }
        }
    }

    /** The stage of the transfer that a transaction has sent. */
    JsonNode follow(Word transaction) {
        Bridge bridge = bridge();
        for (Direction direction : Direction.values()) {
            Gateway source = bridge.source(direction);
            List<Transfer> sent = source.transfersIn(source.chain()
                    .request("eth_getTransactionReceipt", transaction.toString())
                    .path("logs"));
            if (!sent.isEmpty()) {
                TransferId id = new TransferId(direction, sent.getFirst().id());
                try (HttpAttesters attesters = new HttpAttesters(bridge.route())) {
                    Delivery.State state = new Delivery(bridge, attesters).inspect(id);
                    return stage(state.stage(), "The transfer " + id + " is " + state.reason() + ".")
                            .put("amountMicros", sent.getFirst().amountMicros());
                }
            }
        }
        return stage(Delivery.Stage.UNKNOWN, "No block of either chain has a transfer from this transaction yet.");
    }

    private static ObjectNode stage(Delivery.Stage stage, String text) {
        return Json.object().put("stage", stage.name().toLowerCase(Locale.ROOT)).put("text", text);
    }

    private static JsonNode transactions(List<Call> calls) {
        ObjectNode result = Json.object();
        ArrayNode list = result.putArray("transactions");
        calls.forEach(call -> list.addObject()
                .put("to", call.to().orElseThrow().toString())
                .put("data", call.input().toString()));
        return result;
    }

    private static Word sponsor(Bridge bridge, Call call, Payment payment) {
        try (HttpAttesters attesters = new HttpAttesters(bridge.route())) {
            JsonNode receipt =
                    new Sponsorship(bridge, attesters, _ -> {}).send(call, payment.wallet(), payment.micros());
            return Word.ofHex(receipt.path("transactionHash").asText());
        }
    }

    private Word pot(Bridge bridge) {
        Pot pot = zone.payments().pot();
        if (!pot.payments().equals(bridge.route().payments())
                && pot.token().equals(bridge.route().home().token())) {
            throw PaymentErrors.error(
                    BridgeErrors.REJECTED,
                    "Nothing was sent, because this bridge cannot credit the zone's current pot.",
                    "credit your wallet, and then add funds");
        }
        if (!pot.payments().equals(bridge.route().payments())) {
            throw PaymentErrors.error(
                    BridgeErrors.REJECTED,
                    "Nothing was sent, because the zone bills in another stablecoin than this route carries.");
        }
        return pot.zone();
    }

    private Optional<Path> folder() {
        return zone.sources.bridgeFolder().filter(folder -> Files.exists(DevBridge.routeFile(folder)));
    }

    private Bridge bridge() {
        Path folder = folder().orElseThrow(() -> PaymentErrors.error(
                BridgeErrors.BAD_ROUTE, "This zone has no bridge.", "ask the zone's administrator"));
        String url =
                DevBridge.in(folder).map(DevBridge::rpcUrl).orElseGet(() -> foreignUrl(folder.resolve(FOREIGN_RPC)));
        return new Bridge(Json.read(DevBridge.routeFile(folder), Route.class), zone.chain(), foreign(url));
    }

    /** All requests share one client, so that its rate limit protects the administrator's account with the provider. */
    private synchronized Chain foreign(String url) {
        if (provider == null || !provider.url().equals(url)) {
            provider = new Provider(url, new Chain(new ProviderRpc(url, REQUESTS_PER_SECOND)));
        }
        return provider.chain();
    }

    private static String foreignUrl(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException _) {
            throw PaymentErrors.error(
                    BridgeErrors.BAD_ROUTE,
                    "The zone has a bridge route, but no node of the other chain.",
                    "as the administrator, write its JSON-RPC URL into " + FOREIGN_RPC + " in the zone folder");
        }
    }
}
