// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.statemesh.evm.crypto.SignatureRecovery;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.transaction.SenderChecks;
import net.statemesh.evm.transaction.TransactionDraft;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.execution.Engine;
import net.statemesh.ledger.execution.ExecutedBlock;
import net.statemesh.ledger.state.StoredWorld;
import net.statemesh.ledger.store.KeyValueStore;
import net.statemesh.validator.event.EventCodec;
import net.statemesh.validator.event.MalformedEventException;
import net.statemesh.validator.event.SignedEvent;
import net.statemesh.validator.event.Signer;
import net.statemesh.validator.genesis.DevNetwork;
import net.statemesh.validator.genesis.NetworkDescription;
import net.statemesh.validator.node.ValidatorNode;
import net.statemesh.validator.pool.PoolLimits;
import net.statemesh.validator.pool.TransactionPool;

/** Cores over stores in memory, with keys that everybody can compute. */
final class TestChain {
    static final long START_MILLIS = 1_800_000_000_000L;
    static final SigningKey CLIENT = SigningKey.of(Word.of(7_000));

    private static final SignatureRecovery RECOVERY = SignatureRecovery.fastest();

    final List<SigningKey> keys = new ArrayList<>();
    final NetworkDescription description;
    final Network network;
    final List<ExecutedBlock> blocks = new ArrayList<>();
    boolean diesAfterEachBlock;
    Housekeeping housekeeping = Housekeeping.KEEP_ALL;

    TestChain(int validators) {
        this(validators, "test");
    }

    TestChain(int validators, String name) {
        this(validators, name, List.of(), UnaryOperator.identity());
    }

    TestChain(int validators, String name, List<Address> operators, UnaryOperator<NetworkDescription> change) {
        for (int i = 1; i <= validators; i++) {
            keys.add(SigningKey.of(Word.of(i)));
        }
        description = change.apply(DevNetwork.of(
                name,
                START_MILLIS / 1000,
                keys.stream().map(SigningKey::address).toList(),
                List.of(CLIENT.address()),
                operators));
        network = description.network();
    }

    ChainCore core(KeyValueStore store, int validator, Outbox outbox, long nowMillis) throws Exception {
        return new ChainCore(
                surroundings(store, outbox), network, Signer.of(keys.get(validator)), Pace.DEFAULT, nowMillis);
    }

    ChainCore.Surroundings surroundings(KeyValueStore store, Outbox outbox) {
        Engine engine = engine();
        SenderChecks checks = engine.checks();
        TransactionPool pool = new TransactionPool(PoolLimits.DEFAULT, address -> {
            var account = new StoredWorld(store, StoredWorld.HEAD).account(address);
            return account == null ? net.statemesh.evm.state.Account.EMPTY : account;
        });
        BlockListener listener = new BlockListener() {
            @Override
            public void appended(ExecutedBlock block) {
                blocks.add(block);
                if (diesAfterEachBlock) {
                    throw new IllegalStateException("died");
                }
            }

            @Override
            public void skipped(List<ExecutedBlock.Skipped> transactions) {}
        };
        EventCodec codec = new EventCodec(encoded -> SignedTransaction.read(encoded, checks), RECOVERY);
        return new ChainCore.Surroundings(store, engine, codec, pool, outbox, listener, housekeeping);
    }

    Engine engine() {
        return ValidatorNode.engine(network);
    }

    static SignedTransaction payment(long nonce, long wei) throws Exception {
        Bytes encoded = new TransactionDraft(
                        DevNetwork.CHAIN_ID,
                        nonce,
                        Word.of(1),
                        Word.of(2_000_000_000L),
                        21_000,
                        Optional.of(new Address(0, 0, 0xbeef)),
                        Word.of(wei),
                        Bytes.EMPTY)
                .sign(CLIENT);
        return SignedTransaction.read(encoded, new SenderChecks(DevNetwork.CHAIN_ID, false, RECOVERY));
    }

    static SignedEvent decode(Bytes event) {
        SenderChecks checks = new SenderChecks(DevNetwork.CHAIN_ID, false, RECOVERY);
        try {
            return new EventCodec(encoded -> SignedTransaction.read(encoded, checks), RECOVERY).read(event);
        } catch (MalformedEventException e) {
            throw new AssertionError(e);
        }
    }
}
