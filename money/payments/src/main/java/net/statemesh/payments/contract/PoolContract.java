// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.contract;

import java.math.BigInteger;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import net.statemesh.contracts.AbiValues;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.evm.Artifact;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.Transactor;

/** The calls that only a pot of the contract {@code PaymentsV2} has. {@link PaymentsContract} has those of both versions. */
public record PoolContract(PaymentsContract payments) {
    /** Anyone can have a withdrawal request paid after this time. */
    public static final Duration NOTICE = Duration.ofHours(23);

    /** A signature is valid for this long before its deadline. */
    public static final Duration SIGNATURE_LIFE = Duration.ofHours(1);

    static final Artifact ARTIFACT = Artifact.load(PoolContract.class, "PaymentsV2");

    private static final int WALLETS_PER_READ = 100;
    private static final BigInteger MAX_AMOUNT = BigInteger.valueOf(Long.MAX_VALUE);

    /** A process usually sees one token, and each result costs a hash of the whole bytecode. */
    private static volatile Map<Address, Address> lastAddress = Map.of();

    /**
     * A wallet's money in the pot. The amounts after {@code payableAt} are lifetime totals, except for the threshold of automatic claims.
     *
     * @param allowanceMicros what the zone can charge now
     * @param payableAt the epoch second from which anyone can have the requested amount paid
     */
    public record Funds(
            long balanceMicros,
            long allowanceMicros,
            boolean hasLimit,
            long hourlyLimitMicros,
            long requestedMicros,
            long payableAt,
            long chargedMicros,
            long refundedMicros,
            long claimedMicros,
            long withdrawnMicros,
            long autoClaimMicros) {
        /** Returns the total up to which the zone can raise the wallet's charges now. */
        public long chargeableMicros() {
            return chargedMicros + Math.min(allowanceMicros, Long.MAX_VALUE - chargedMicros);
        }
    }

    /** Deploys the contract for a token, unless it exists, and returns its address. */
    public static Address deploy(Transactor account, Address token) {
        return account.deploy(creation(token), Word.ZERO);
    }

    /** The address follows from the bytecode and the token, so a zone cannot pass another contract off as this one. */
    public static Address addressFor(Address token) {
        Address address = lastAddress.get(token);
        if (address == null) {
            address = Transactor.addressOf(creation(token), Word.ZERO);
            lastAddress = Map.of(token, address);
        }
        return address;
    }

    /** Opens the pot. In an existing pot, it replaces the settler and announces a new arbiter. */
    void open(Transactor owner, String name, Address settler, Terms terms) {
        PaymentsContract.State state = state();
        if (state.owner().equals(Address.ZERO)) {
            owner.send(payments.contract()
                    .call("open", name, settler, List.of(terms.arbiter(), terms.disputeSeconds(), terms.bondMicros())));
            return;
        }
        if (state.terms().disputeSeconds() != terms.disputeSeconds()
                || state.terms().bondMicros() != terms.bondMicros()) {
            throw PaymentErrors.error(
                    PaymentErrors.INVALID,
                    "The pot '" + name + "' exists, and its bond and dispute window cannot change.",
                    "pass its terms: " + Json.tree(state.terms()));
        }
        if (!state.settler().equals(settler)) {
            owner.send(payments.call("setSettler", settler, false));
        }
        if (!nextArbiter().orElse(state.terms().arbiter()).equals(terms.arbiter())) {
            owner.send(payments.call("announceArbiter", terms.arbiter()));
        }
    }

    /** Returns the arbiter that the owner has announced, until it is in office. */
    public Optional<Address> nextArbiter() {
        return Optional.of(payments.view("potOf").get("nextArbiter").asAddress())
                .filter(next -> !next.equals(Address.ZERO)
                        && !next.equals(payments.view("arbiterOf").asAddress()));
    }

    /** Returns what the zone has charged and has not yet paid out. */
    public long poolMicros() {
        return payments.view("potOf").get("pool").asLong();
    }

    /** Returns how often the owner has revoked the pot's roots. */
    public long generation() {
        return payments.view("potOf").get("generation").asLong();
    }

    public Funds funds(Address wallet) {
        return read(List.of(wallet)).getFirst();
    }

    /** Reads many wallets with few requests. */
    public Map<Address, Funds> funds(Collection<Address> wallets) {
        Map<Address, Funds> all = new HashMap<>();
        wallets.stream().gather(Gatherers.windowFixed(WALLETS_PER_READ)).forEach(batch -> {
            Iterator<Funds> funds = read(batch).iterator();
            batch.forEach(wallet -> all.put(wallet, funds.next()));
        });
        return all;
    }

    /** Returns the events in a range of blocks, including both ends. */
    public List<PoolEvent> events(long fromBlock, long toBlock) {
        Map<String, PoolEvent.Kind> kinds =
                Stream.of(PoolEvent.Kind.values()).collect(Collectors.toMap(kind -> kind.topic, kind -> kind));
        return payments.logs(List.copyOf(kinds.keySet()), fromBlock, toBlock)
                .map(log -> new PoolEvent(
                        payments.idOf(log),
                        Objects.requireNonNull(
                                kinds.get(log.path("topics").path(0).asText())),
                        PaymentsContract.walletOf(log),
                        PaymentsContract.microsOf(log)))
                .toList();
    }

    /** Returns one call that makes all of these calls to the contract. */
    public Call batch(List<Call> calls) {
        return payments.contract()
                .call("multicall", calls.stream().map(Call::input).toList());
    }

    PaymentsContract.State state() {
        AbiValues pot = payments.view("potOf");
        AbiValues terms = pot.get("terms");
        return new PaymentsContract.State(
                pot.get("owner").asAddress(),
                pot.get("settler").asAddress(),
                0,
                new Terms(
                        payments.view("arbiterOf").asAddress(),
                        terms.get("disputeSeconds").asLong(),
                        NOTICE.toSeconds(),
                        terms.get("bond").asLong()),
                pot.get("openedBlock").asLong(),
                false,
                pot.get("deposited").asLong(),
                pot.get("collected").asLong() - pot.get("pool").asLong(),
                pot.get("withdrawn").asLong());
    }

    PaymentsContract.Account account(Address wallet) {
        Funds funds = funds(wallet);
        return new PaymentsContract.Account(
                funds.balanceMicros() + funds.withdrawnMicros() + funds.chargedMicros() - funds.refundedMicros(),
                funds.claimedMicros(),
                funds.withdrawnMicros(),
                funds.autoClaimMicros());
    }

    /** Describes the root that a view returns. The contract does not know the sum of its earnings. */
    Optional<PostedRoot> root(String view) {
        return Optional.of(payments.view(view).asWord())
                .filter(root -> !root.isZero())
                .map(root -> {
                    AbiValues entry = payments.view("rootOf", root);
                    return new PostedRoot(
                            entry.get("index").asLong(),
                            root,
                            entry.get("periodEnd").asLong(),
                            0,
                            entry.get("finalAt").asLong(),
                            entry.get("challenger").asAddress());
                });
    }

    private static Call creation(Address token) {
        return ARTIFACT.creation("(address)", token);
    }

    private List<Funds> read(List<Address> wallets) {
        List<Bytes> inputs = wallets.stream()
                .flatMap(wallet -> Stream.of(payments.call("accountOf", wallet), payments.call("allowanceOf", wallet)))
                .map(Call::input)
                .toList();
        return payments.contract()
                .view("multicall", inputs)
                .items()
                .gather(Gatherers.windowFixed(2))
                .map(pair -> funds(decode("accountOf", pair.getFirst()), decode("allowanceOf", pair.getLast())))
                .toList();
    }

    private static AbiValues decode(String view, AbiValues output) {
        return ARTIFACT.abi()
                .view(_ -> Bytes.ofHex(output.asText()), view, Word.ZERO, Address.ZERO)
                .only();
    }

    private static Funds funds(AbiValues account, AbiValues allowance) {
        return new Funds(
                amount(account.get("balance")),
                amount(allowance),
                account.get("hasSetLimit").asBoolean(),
                amount(account.get("hourlyLimit")),
                amount(account.get("requested")),
                account.get("payableAt").asLong(),
                amount(account.get("charged")),
                amount(account.get("refunded")),
                amount(account.get("claimed")),
                amount(account.get("withdrawn")),
                amount(account.get("autoClaim")));
    }

    /** A thief with the settler's key can raise its own totals beyond a {@code long}. */
    private static long amount(AbiValues value) {
        return value.asWord().toBigInteger().min(MAX_AMOUNT).longValue();
    }
}
