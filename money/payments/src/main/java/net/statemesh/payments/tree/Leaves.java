// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.tree;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.TypedData;

/**
 * The lifetime totals of all wallets of a pot. Parsing checks that the leaves produce the document's root; callers
 * compare that root with the chain.
 */
public final class Leaves {
    /** What a leaf counts. */
    public enum Kind {
        EARNED(0),
        SPENT(1),
        /** Only the first version has these leaves. */
        WITHDRAWN(2),
        /** The earnings including the part that the zone holds back. Only the second version has these and the next. */
        HELD(3),
        REFUNDED(4);

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        private static Kind of(int code) {
            return Stream.of(values())
                    .filter(kind -> kind.code == code)
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("the kind " + code + " is not from 0 to 4"));
        }
    }

    /** One total of one wallet. */
    public record Leaf(Address wallet, Kind kind, long totalMicros) {}

    /** The total is a string, because JavaScript rounds large numbers. */
    record Row(Address wallet, int kind, String total) {}

    record Document(int version, Pot pot, Word root, List<Row> leaves) {}

    private record Key(Address wallet, Kind kind) {}

    private final Pot pot;
    private final List<Leaf> leaves;
    private final Map<Key, Long> totals = new HashMap<>();
    private final MerkleTree tree;

    public Leaves(Pot pot, List<Leaf> leaves) {
        if (leaves.isEmpty()) {
            throw new IllegalArgumentException("a tree needs at least one leaf");
        }
        for (Leaf leaf : leaves) {
            if (leaf.totalMicros() < 0 || totals.put(new Key(leaf.wallet(), leaf.kind()), leaf.totalMicros()) != null) {
                throw new IllegalArgumentException("a leaf of " + leaf.wallet() + " is negative or repeated");
            }
        }
        this.pot = pot;
        this.leaves = leaves.stream()
                .sorted(Comparator.comparing(Leaf::wallet).thenComparing(Leaf::kind))
                .toList();
        tree = new MerkleTree(leaves.stream().map(this::hash).toList());
    }

    public static Leaves parse(String json) {
        return Json.parse("The list of leaves", json, Leaves.class);
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static Leaves of(Document document) {
        if (document.version() != document.pot().version()) {
            throw new IllegalArgumentException("its version is " + document.version()
                    + ", but this release reads version " + document.pot().version() + " for that contract");
        }
        Leaves parsed = new Leaves(
                document.pot(),
                document.leaves().stream()
                        .map(row -> new Leaf(row.wallet(), Kind.of(row.kind()), Long.parseLong(row.total())))
                        .toList());
        if (!parsed.root().equals(document.root())) {
            throw new IllegalArgumentException("the leaves do not produce the root " + document.root());
        }
        return parsed;
    }

    @JsonValue
    Document document() {
        return new Document(
                pot.version(),
                pot,
                root(),
                leaves.stream()
                        .map(leaf -> new Row(leaf.wallet(), leaf.kind().code, Long.toString(leaf.totalMicros())))
                        .toList());
    }

    public String toJson() {
        return Json.tree(this).toString();
    }

    public Pot pot() {
        return pot;
    }

    public Word root() {
        return tree.root();
    }

    public List<Leaf> all() {
        return leaves;
    }

    /** Returns zero if there is no such leaf. */
    public long total(Address wallet, Kind kind) {
        return totals.getOrDefault(new Key(wallet, kind), 0L);
    }

    /** Returns a wallet's earnings, including the part that the zone holds back. */
    public long credited(Address wallet) {
        return Math.max(total(wallet, Kind.EARNED), total(wallet, Kind.HELD));
    }

    /** Returns the sum of {@link #credited}, which in a correct root is what all wallets have spent, less their refunds. */
    public long sumCredited() {
        return leaves.stream()
                .map(Leaf::wallet)
                .distinct()
                .mapToLong(this::credited)
                .reduce(0, Math::addExact);
    }

    public long sum(Kind kind) {
        return leaves.stream()
                .filter(leaf -> leaf.kind() == kind)
                .mapToLong(Leaf::totalMicros)
                .reduce(0, Math::addExact);
    }

    public List<Word> proof(Address wallet, Kind kind) {
        return tree.proof(hash(new Leaf(wallet, kind, total(wallet, kind))));
    }

    public Call claim(PaymentsContract payments, Address wallet) {
        return payments.call("claim", wallet, total(wallet, Kind.EARNED), proof(wallet, Kind.EARNED));
    }

    public Call withdraw(PaymentsContract payments, Address wallet) {
        return payments.call("withdraw", wallet, total(wallet, Kind.WITHDRAWN), proof(wallet, Kind.WITHDRAWN));
    }

    /** The contract accepts this call only after the zone has stopped posting roots. */
    public Call claimHeld(PaymentsContract payments, Address wallet) {
        return payments.call("claimHeld", wallet, total(wallet, Kind.HELD), proof(wallet, Kind.HELD));
    }

    public Call refund(PaymentsContract payments, Address wallet) {
        return payments.call(
                "refund", List.of(List.of(wallet, total(wallet, Kind.REFUNDED), proof(wallet, Kind.REFUNDED))));
    }

    private Word hash(Leaf leaf) {
        return TypedData.hash(TypedData.hash(
                Word.of(pot.chainId()),
                pot.payments().toWord(),
                pot.zone(),
                pot.token().toWord(),
                leaf.wallet().toWord(),
                Word.of(leaf.kind().code),
                Word.of(leaf.totalMicros())));
    }
}
