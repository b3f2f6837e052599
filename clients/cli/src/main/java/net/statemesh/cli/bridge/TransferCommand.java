// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.bridge;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.Amounts;
import net.statemesh.bridge.BridgeErrors;
import net.statemesh.bridge.relay.Delivery;
import net.statemesh.bridge.relay.HttpAttesters;
import net.statemesh.bridge.route.Bridge;
import net.statemesh.bridge.route.Direction;
import net.statemesh.bridge.route.Sending;
import net.statemesh.bridge.route.TransferId;
import net.statemesh.cli.Session;
import net.statemesh.cli.chain.AccountKey;
import net.statemesh.cli.wallet.HexArguments;
import net.statemesh.daemon.Backoff;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.PaymentErrors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sends a transfer and follows it. */
abstract class TransferCommand extends BridgeCommand {
    private static final Backoff POLLS = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(2));

    @Parameters(paramLabel = "AMOUNT", description = "Dollars, such as 25 or 1.50.")
    private String amount = "";

    @Option(names = "--to", paramLabel = "ADDRESS", description = "The recipient (default: the address of your key).")
    private @Nullable String to;

    @Option(
            names = "--wait-minutes",
            paramLabel = "N",
            description = "How long to follow the transfer. With 0, return once it is sent (default: 30).")
    private int waitMinutes = 30;

    @Mixin
    private final AccountKey key = new AccountKey();

    private final Direction direction;

    TransferCommand(Session session, Direction direction) {
        super(session);
        this.direction = direction;
    }

    /** Returns the receipt on the source chain. */
    abstract JsonNode send(Sending sending, HttpAttesters attesters, Address recipient, long micros);

    /** This is called when the source chain has accepted the transfer. */
    void sent(Sending sending, long micros) {}

    /** This is called when the command has seen the transfer complete. */
    void arrived(Sending sending, long micros) {}

    boolean waits() {
        return waitMinutes > 0;
    }

    @Override
    int run() throws InterruptedException {
        long micros = Amounts.parsePositive("AMOUNT", amount);
        if (waitMinutes < 0) {
            throw PaymentErrors.error(
                    PaymentErrors.INVALID, "--wait-minutes is " + waitMinutes + ", but it must be 0 or more.");
        }
        Optional<Address> recipient = Optional.ofNullable(to).map(text -> HexArguments.address("--to", text));
        Bridge bridge = bridge().verified();
        SigningKey sender = key.read(session);
        try (HttpAttesters attesters = new HttpAttesters(bridge.route())) {
            session.console()
                    .progress("Sending " + Amounts.format(micros) + " from chain "
                            + bridge.route().source(direction).chainId() + ".");
            Sending sending = new Sending(bridge, sender);
            String hash = send(sending, attesters, recipient.orElse(sender.address()), micros)
                    .path("transactionHash")
                    .asText();
            session.console().done("Sent in " + hash + ". The transfer continues if you stop this command.");
            sent(sending, micros);
            return follow(new Delivery(bridge, attesters), hash, () -> arrived(sending, micros));
        }
    }

    /**
     * Polls until the transfer is complete, even if a node fails, and throws after {@code --wait-minutes}. With 0,
     * finding it is enough. The ID is looked up each time, because a reorganization can change it.
     */
    private int follow(Delivery delivery, String hash, Runnable onArrival) throws InterruptedException {
        Instant deadline = Instant.now().plus(Duration.ofMinutes(waitMinutes));
        String shown = "";
        int polls = 0;
        do {
            String line = "The transaction is not in a block, possibly because of a reorganization.";
            Optional<IntSupplier> result = Optional.empty();
            try {
                Optional<TransferId> id = sentBy(delivery.bridge(), direction, hash);
                if (id.isPresent()) {
                    Delivery.State state = delivery.inspect(id.get());
                    if (state.stage() == Delivery.Stage.COMPLETE || waitMinutes == 0) {
                        result = Optional.of(() -> report(id.get(), state));
                    }
                    line = id.get() + " is " + state.reason() + "."
                            + (state.call().isPresent()
                                    ? " To relay it yourself: statemesh bridge relay " + id.get()
                                    : "");
                }
            } catch (StateMeshException e) {
                line = e.sentence();
            }
            if (result.isPresent()) {
                // This must not be retried like a poll, because it can move money.
                onArrival.run();
                return result.get().getAsInt();
            }
            if (!line.equals(shown)) {
                session.console().progress(line);
                shown = line;
            }
            Thread.sleep(POLLS.after(++polls));
        } while (Instant.now().isBefore(deadline));
        throw new StateMeshException(
                BridgeErrors.WAITING,
                "The transfer is not complete yet. Do not send it again.",
                List.of(shown),
                List.of("statemesh bridge status " + hash));
    }
}
