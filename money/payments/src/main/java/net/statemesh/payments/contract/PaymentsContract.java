// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.contract;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.client.ChainClient;
import net.statemesh.contracts.Abi;
import net.statemesh.contracts.AbiValues;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.evm.Artifact;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Contract;
import net.statemesh.payments.evm.Hex;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.Transactor;

/** One pot of the contract {@code Payments}. */
public record PaymentsContract(Chain chain, Pot pot) {
    public static final Artifact ARTIFACT = Artifact.load(PaymentsContract.class, "Payments");

    private static final String DEPOSITED =
            Abi.hash("Deposited(bytes32,address,uint64)").toString();
    private static final String REQUESTED =
            Abi.hash("WithdrawalRequested(bytes32,address,uint64)").toString();
    private static final String CLOSED = Abi.hash("Closed(bytes32)").toString();

    /** What a wallet has paid in and has been paid, and its threshold for automatic claims. */
    public record Account(long depositedMicros, long claimedMicros, long withdrawnMicros, long autoClaimMicros) {}

    /**
     * The pot's settings and lifetime totals. The owner is the zero address if the pot does not exist. A raised cap is
     * reported before it applies.
     */
    public record State(
            Address owner,
            Address settler,
            long hourlyCapMicros,
            Terms terms,
            long openedBlock,
            boolean closed,
            long depositedMicros,
            long claimedMicros,
            long withdrawnMicros) {}

    public static Call creation(Address token) {
        return ARTIFACT.creation("(address)", token);
    }

    /** Opens a pot, or updates the settler and the cap of one that has the same terms. */
    public static Pot open(
            Transactor owner, Address payments, String name, Address settler, long hourlyCapMicros, Terms terms) {
        Contract contract = new Contract(owner.chain(), payments, ARTIFACT);
        Pot pot = new Pot(
                owner.chain().id(),
                payments,
                contract.view("token").asAddress(),
                Abi.digest("(address,string)", owner.address(), name));
        State state = new PaymentsContract(owner.chain(), pot).state();
        if (state.owner().equals(Address.ZERO)) {
            owner.send(contract.call(
                    "open",
                    name,
                    settler,
                    hourlyCapMicros,
                    List.of(terms.arbiter(), terms.disputeSeconds(), terms.exitSeconds(), terms.bondMicros())));
        } else if (!state.terms().equals(terms)) {
            throw PaymentErrors.error(
                    PaymentErrors.INVALID,
                    "The pot '" + name + "' exists, and its terms cannot change.",
                    "pass its terms: " + Json.tree(state.terms()));
        } else if (!state.settler().equals(settler) || state.hourlyCapMicros() != hourlyCapMicros) {
            owner.send(contract.call("setSettler", pot.zone(), settler, hourlyCapMicros));
        }
        return pot;
    }

    public Token token() {
        return new Token(chain, pot.token());
    }

    /** A call to a function whose first parameter, the zone, is filled in. */
    public Call call(String function, Object... arguments) {
        return contract().call(function, withZone(arguments));
    }

    public AbiValues view(String function, Object... arguments) {
        return contract().view(function, withZone(arguments));
    }

    public State state() {
        AbiValues state = view("potOf");
        AbiValues terms = state.get("terms");
        return new State(
                state.get("owner").asAddress(),
                state.get("settler").asAddress(),
                state.get("nextCap").asLong(),
                new Terms(
                        terms.get("arbiter").asAddress(),
                        terms.get("disputeSeconds").asLong(),
                        terms.get("exitSeconds").asLong(),
                        terms.get("bond").asLong()),
                state.get("openedBlock").asLong(),
                state.get("closedAt").asLong() != 0,
                state.get("deposited").asLong(),
                state.get("claimed").asLong(),
                state.get("withdrawn").asLong());
    }

    public Account account(Address wallet) {
        AbiValues account = view("accountOf", wallet);
        return new Account(
                account.get("deposited").asLong(),
                account.get("claimed").asLong(),
                account.get("withdrawn").asLong(),
                account.get("autoClaim").asLong());
    }

    /** The newest root, which may be pending. */
    public Optional<PostedRoot> last() {
        return root(view("rootCount").asLong() - 1);
    }

    public Optional<PostedRoot> lastFinal() {
        return root(view("finalCount").asLong() - 1);
    }

    public Optional<PostedRoot> pending() {
        return last().filter(root -> root.index() >= view("finalCount").asLong());
    }

    /** The events in a range of blocks, including both ends. */
    public List<PaymentEvent> events(long fromBlock, long toBlock) {
        Map<String, Object> filter = Map.of(
                "address",
                pot.payments().toString(),
                "fromBlock",
                Hex.quantity(fromBlock),
                "toBlock",
                Hex.quantity(toBlock),
                "topics",
                List.of(
                        List.of(DEPOSITED, REQUESTED, CLOSED),
                        List.of(pot.zone().toString())));
        return chain.request("eth_getLogs", filter)
                .valueStream()
                .map(this::event)
                .toList();
    }

    Contract contract() {
        return new Contract(chain, pot.payments(), ARTIFACT);
    }

    private PaymentEvent event(JsonNode log) {
        String id = pot.chainId() + ":" + log.path("transactionHash").asText() + ":"
                + ChainClient.number(log.path("logIndex"));
        String topic = log.path("topics").path(0).asText();
        if (topic.equals(CLOSED)) {
            return new PaymentEvent.Closed(id);
        }
        Address wallet = Address.of(Hex.word(log.path("topics").path(2).asText()));
        long micros = ChainClient.number(log.path("data")).longValueExact();
        return topic.equals(DEPOSITED)
                ? new PaymentEvent.Deposited(id, wallet, micros)
                : new PaymentEvent.WithdrawalRequested(id, wallet, micros);
    }

    private Optional<PostedRoot> root(long index) {
        if (index < 0) {
            return Optional.empty();
        }
        AbiValues root = view("rootAt", index);
        return Optional.of(new PostedRoot(
                index,
                root.get("root").asWord(),
                root.get("periodEnd").asLong(),
                root.get("earned").asLong(),
                root.get("finalAt").asLong(),
                root.get("challenger").asAddress()));
    }

    private Object[] withZone(Object... arguments) {
        return Stream.concat(Stream.of(pot.zone()), Stream.of(arguments)).toArray();
    }
}
