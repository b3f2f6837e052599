// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.contract;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.client.ChainClient;
import net.statemesh.contracts.Abi;
import net.statemesh.contracts.AbiValues;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.evm.Artifact;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Contract;
import net.statemesh.payments.evm.Hex;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.Transactor;

/** One pot of either version of the contract. {@link PoolContract} has the calls that only the second version has. */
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
     * reported before it applies. A second-version pot has no cap, which is reported as zero.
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

    /** Returns the token's first-version contract if an earlier release has deployed it, and otherwise deploys the second version. */
    public static Address deployFor(Transactor account, Address token) {
        Address first = firstVersionAddress(token);
        return account.chain().hasCode(first) ? first : PoolContract.deploy(account, token);
    }

    static Address firstVersionAddress(Address token) {
        return Transactor.addressOf(creation(token), Word.ZERO);
    }

    /** Returns the pot that an owner has opened under a name, or would open. */
    public static PaymentsContract named(Chain chain, Address payments, Address owner, String name) {
        Address token = new Contract(chain, payments, ARTIFACT).view("token").asAddress();
        return new PaymentsContract(
                chain, new Pot(chain.id(), payments, token, Abi.digest("(address,string)", owner, name)));
    }

    /** Opens a pot, or updates one that has the same terms. A second-version pot ignores the cap and {@code exitSeconds}. */
    public static Pot open(
            Transactor owner, Address payments, String name, Address settler, long hourlyCapMicros, Terms terms) {
        PaymentsContract opened = named(owner.chain(), payments, owner.address(), name);
        Contract contract = opened.contract();
        Pot pot = opened.pot();
        if (pot.version() == 2) {
            new PoolContract(opened).open(owner, name, settler, terms);
            return pot;
        }
        State state = opened.state();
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

    /** Returns the pot's second-version calls, or empty for a first-version pot. */
    public Optional<PoolContract> pool() {
        return pot.version() == 2 ? Optional.of(new PoolContract(this)) : Optional.empty();
    }

    /** Returns whether the contract has been deployed and the pot has been opened. */
    public boolean exists() {
        return chain.hasCode(pot.payments()) && !state().owner().equals(Address.ZERO);
    }

    public Token token() {
        return new Token(chain, pot.token());
    }

    /** Disputes a pending root with the challenger's bond, and returns the receipt. */
    public JsonNode dispute(Transactor challenger, Word root, String reason) {
        pot.requireKnownCode();
        token().allow(
                        challenger,
                        pot.payments(),
                        BigInteger.valueOf(state().terms().bondMicros()));
        return challenger.send(call("dispute", root, reason));
    }

    /** A call to a function whose first parameter, the zone, is filled in. */
    public Call call(String function, Object... arguments) {
        return contract().call(function, withZone(arguments));
    }

    public AbiValues view(String function, Object... arguments) {
        return contract().view(function, withZone(arguments));
    }

    public State state() {
        return pool().map(PoolContract::state).orElseGet(this::firstVersionState);
    }

    private State firstVersionState() {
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
        return pool().map(pool -> pool.account(wallet)).orElseGet(() -> firstVersionAccount(wallet));
    }

    private Account firstVersionAccount(Address wallet) {
        AbiValues account = view("accountOf", wallet);
        return new Account(
                account.get("deposited").asLong(),
                account.get("claimed").asLong(),
                account.get("withdrawn").asLong(),
                account.get("autoClaim").asLong());
    }

    /** The newest root, which may be pending. */
    public Optional<PostedRoot> last() {
        return pool().isPresent()
                ? pending().or(this::lastFinal)
                : root(view("rootCount").asLong() - 1);
    }

    public Optional<PostedRoot> lastFinal() {
        return pool().map(pool -> pool.root("lastFinal"))
                .orElseGet(() -> root(view("finalCount").asLong() - 1));
    }

    public Optional<PostedRoot> pending() {
        return pool().map(pool -> pool.root("pendingRoot"))
                .orElseGet(() ->
                        last().filter(root -> root.index() >= view("finalCount").asLong()));
    }

    /** Returns the events of a first-version pot in a range of blocks, including both ends. */
    public List<PaymentEvent> events(long fromBlock, long toBlock) {
        return logs(List.of(DEPOSITED, REQUESTED, CLOSED), fromBlock, toBlock)
                .map(this::event)
                .toList();
    }

    Stream<JsonNode> logs(List<String> topics, long fromBlock, long toBlock) {
        Map<String, Object> filter = Map.of(
                "address",
                pot.payments().toString(),
                "fromBlock",
                Hex.quantity(fromBlock),
                "toBlock",
                Hex.quantity(toBlock),
                "topics",
                List.of(topics, List.of(pot.zone().toString())));
        return chain.request("eth_getLogs", filter).valueStream();
    }

    /** Returns the call with an input that somebody else has encoded. */
    public Call callWith(Bytes input) {
        return artifactOf(pot).call(pot.payments(), input);
    }

    Contract contract() {
        return new Contract(chain, pot.payments(), artifactOf(pot));
    }

    static Artifact artifactOf(Pot pot) {
        return pot.version() == 2 ? PoolContract.ARTIFACT : ARTIFACT;
    }

    String idOf(JsonNode log) {
        return pot.chainId() + ":" + log.path("transactionHash").asText() + ":"
                + ChainClient.number(log.path("logIndex"));
    }

    static Address walletOf(JsonNode log) {
        return Address.of(Hex.word(log.path("topics").path(2).asText()));
    }

    static long microsOf(JsonNode log) {
        return ChainClient.number(log.path("data")).longValueExact();
    }

    private PaymentEvent event(JsonNode log) {
        String topic = log.path("topics").path(0).asText();
        if (topic.equals(CLOSED)) {
            return new PaymentEvent.Closed(idOf(log));
        }
        return topic.equals(DEPOSITED)
                ? new PaymentEvent.Deposited(idOf(log), walletOf(log), microsOf(log))
                : new PaymentEvent.WithdrawalRequested(idOf(log), walletOf(log), microsOf(log));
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
