// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm;

import java.util.Optional;
import net.statemesh.evm.state.InMemoryWorldState;
import net.statemesh.evm.state.Journal;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.transaction.Transaction;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/** Runs transactions in the world of {@link Worlds}. Code is written in hexadecimal, with a space between instructions. */
abstract class ExecutionFixture {
    static final Address CONTRACT = new Address(0, 0, 0xaa);
    static final long TRANSACTION_GAS = 21_000;
    static final long GAS_LIMIT = 100_000;
    /** Returns the top of the stack. */
    static final String RETURN_TOP = " 5f 52 6020 5f f3";

    final InMemoryWorldState world = Worlds.rich();

    static Bytes code(String hex) {
        return Bytes.ofHex(hex.replace(" ", ""));
    }

    static Word word(TransactionResult result) {
        return Word.read(result.output().shared(), 0);
    }

    /** Deploys the code at {@link #CONTRACT}, with a balance of 1000 wei, and calls it. */
    final TransactionResult run(String hex) throws InvalidTransactionException {
        return run(hex, GAS_LIMIT);
    }

    final TransactionResult run(String hex, long gas) throws InvalidTransactionException {
        Worlds.deploy(world, CONTRACT, code(hex));
        return send(Optional.of(CONTRACT), Bytes.EMPTY, gas);
    }

    final TransactionResult send(Optional<Address> to, Bytes data, long gas) throws InvalidTransactionException {
        return execute(Worlds.transaction(world.accountOrEmpty(Worlds.SENDER).nonce(), to, 0, data, gas));
    }

    /** Commits also after a rejection, so that a test can see that nothing has changed. */
    final TransactionResult execute(Transaction transaction) throws InvalidTransactionException {
        Journal journal = new Journal(world);
        try {
            return Worlds.executor(journal, null).execute(transaction);
        } finally {
            journal.commit();
        }
    }

    final Word balance(Address address) {
        return world.accountOrEmpty(address).balance();
    }
}
