// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.simulator;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.statemesh.contracts.SystemContracts;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.crypto.SignatureRecovery;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.transaction.SenderChecks;
import net.statemesh.evm.transaction.TransactionDraft;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.store.Keys;
import net.statemesh.validator.genesis.DevNetwork;

/** Payments that clients make in every world, signed once for all. */
final class Payments {
    static final int CLIENTS = 4;
    static final int EACH = 100;

    /** Every node reads the upgrade signal in each epoch, and all worlds have the same few hundred signatures. */
    private static final Map<List<Word>, Optional<Address>> SENDERS = new ConcurrentHashMap<>();

    private static final SignatureRecovery RECOVERY = SignatureRecovery.fastest();
    static final SenderChecks CHECKS = new SenderChecks(
            DevNetwork.CHAIN_ID,
            false,
            (hash, parity, r, s) -> SENDERS.computeIfAbsent(
                    List.of(hash, Word.of(parity), r, s), _ -> RECOVERY.recover(hash, parity, r, s)));

    private static final Word MAX_FEE = Word.of(50_000_000_000L);
    private static final long GAS = 21_000;

    static final List<SigningKey> KEYS = IntStream.rangeClosed(1, CLIENTS)
            .mapToObj(i -> SigningKey.of(Word.of(500L + i)))
            .toList();

    /** By client, by nonce. */
    private static final List<List<SignedTransaction>> ALL = KEYS.stream()
            .map(key -> IntStream.range(0, EACH)
                    .mapToObj(nonce -> signed(key, nonce))
                    .toList())
            .toList();

    private static final Map<Bytes, SignedTransaction> BY_BYTES = ALL.stream()
            .flatMap(List::stream)
            .collect(Collectors.toMap(SignedTransaction::encoded, Function.identity()));

    static final SigningKey ABSENT_SIGNER = SigningKey.of(Word.of(600));

    /** Stakes more than all founders together, for a signer whose node never runs. */
    static final SignedTransaction ABSENT_STAKE = signed(
            ABSENT_SIGNER,
            new TransactionDraft(
                    DevNetwork.CHAIN_ID,
                    0,
                    Word.ZERO,
                    MAX_FEE,
                    World.BLOCK_GAS,
                    Optional.of(SystemContracts.STAKING.address()),
                    DevNetwork.coins(1_000),
                    Bytes.wrap(Keys.join(
                            Arrays.copyOf(
                                    Keccak256.hash(Keys.of("createValidator(address)"))
                                            .toBytes(),
                                    4),
                            ABSENT_SIGNER.address().toWord().toBytes()))));

    private Payments() {}

    static SignedTransaction of(int client, int nonce) {
        return ALL.get(client).get(nonce);
    }

    static SignedTransaction read(Bytes encoded) throws InvalidTransactionException {
        SignedTransaction known = BY_BYTES.get(encoded);
        return known == null ? SignedTransaction.read(encoded, CHECKS) : known;
    }

    private static SignedTransaction signed(SigningKey key, long nonce) {
        TransactionDraft draft = new TransactionDraft(
                DevNetwork.CHAIN_ID,
                nonce,
                Word.ZERO,
                MAX_FEE,
                GAS,
                Optional.of(new Address(0, 0, 0xbeef)),
                Word.ONE,
                Bytes.EMPTY);
        return signed(key, draft);
    }

    private static SignedTransaction signed(SigningKey key, TransactionDraft draft) {
        try {
            return SignedTransaction.read(draft.sign(key), CHECKS);
        } catch (InvalidTransactionException e) {
            throw new IllegalStateException("a payment is not valid", e);
        }
    }
}
