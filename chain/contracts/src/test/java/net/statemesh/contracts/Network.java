// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import net.statemesh.contracts.StakingCalls.ElectedValidator;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.interpreter.BlockContext;
import net.statemesh.evm.interpreter.CallResult;
import net.statemesh.evm.interpreter.CodeCache;
import net.statemesh.evm.interpreter.Machine;
import net.statemesh.evm.interpreter.Message;
import net.statemesh.evm.interpreter.TransactionContext;
import net.statemesh.evm.precompile.EthereumPrecompiles;
import net.statemesh.evm.precompile.Precompiles;
import net.statemesh.evm.state.Account;
import net.statemesh.evm.state.AccountState;
import net.statemesh.evm.state.InMemoryWorldState;
import net.statemesh.evm.state.Journal;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/** A world with the system contracts, and calls to them as a node makes them: each in a block of its own. */
final class Network {
    static final long CHAIN_ID = 7;
    private static final long GAS = 1L << 40;
    private static final long CODE_CACHE_BYTES = 1 << 22;

    final InMemoryWorldState world = new InMemoryWorldState();
    private final CodeCache codes = new CodeCache(CODE_CACHE_BYTES);
    long timeSeconds = 1_700_000_000;
    Word baseFee = Word.ZERO;
    Word randomness = Word.ONE;
    Precompiles precompiles = EthereumPrecompiles.cancun();
    long gasLimit = GAS;
    long gasUsed;

    Network(SystemContract... contracts) {
        Stream.of(contracts).forEach(this::install);
    }

    private void install(SystemContract contract) {
        Word hash = Keccak256.hash(contract.runtimeCode().shared());
        world.putCode(hash, contract.runtimeCode());
        world.putAccount(contract.address(), new Account(1, balance(contract.address()), hash));
    }

    void upgradeToVersion3() {
        ContractsV3.contracts(true).forEach(this::install);
    }

    /** Installs version 2 as a node does. */
    void upgrade(boolean hasTowers, Address founder, List<Address> foundingOperators) {
        List<SystemContract> contracts = ContractsV2.contracts(hasTowers);
        contracts.forEach(this::install);
        for (ContractsV2.Call call : ContractsV2.migration(hasTowers, founder, foundingOperators)) {
            SystemContract target = contracts.stream()
                    .filter(each -> each.address().equals(call.to()))
                    .findFirst()
                    .orElseThrow();
            succeed(SystemContracts.SYSTEM, target, Word.ZERO, call.input());
        }
    }

    /** The name of the contract's error, or an empty string if the call succeeds. */
    String errorOf(Address sender, SystemContract contract, Word value, Bytes input) {
        CallResult result = call(sender, contract, value, input);
        return result.isSuccess() ? "" : contract.errorIn(result.output()).orElseThrow();
    }

    UnaryOperator<Bytes> views(SystemContract contract) {
        return input -> succeed(Address.ZERO, contract, Word.ZERO, input).output();
    }

    /** Adds wei out of nothing, as genesis and the fees of a coinbase do. */
    void mint(Address to, Word wei) {
        Journal journal = new Journal(world);
        AccountState account = journal.account(to);
        journal.setBalance(account, account.balance().plus(wei));
        journal.commit();
    }

    Word balance(Address address) {
        Account account = world.account(address);
        return account == null ? Word.ZERO : account.balance();
    }

    /** The value is minted for the sender before. */
    CallResult call(Address sender, SystemContract contract, Word value, Bytes input) {
        mint(sender, value);
        Journal journal = new Journal(world);
        BlockContext block = new BlockContext(
                1,
                timeSeconds,
                SystemContracts.STAKING.address(),
                GAS,
                baseFee,
                randomness,
                Word.ONE,
                CHAIN_ID,
                Word::of);
        Machine machine = new Machine(journal, block, precompiles, codes, null);
        CallResult result = machine.run(
                new Message(sender, Optional.of(contract.address()), value, input, gasLimit, 0),
                new TransactionContext(sender, Word.ZERO, List.of()));
        gasUsed = gasLimit - result.gasLeft();
        journal.endTransaction();
        journal.commit();
        return result;
    }

    CallResult succeed(Address sender, SystemContract contract, Word value, Bytes input) {
        CallResult result = call(sender, contract, value, input);
        assertThat(result.halt()).as("output %s", result.output()).isEmpty();
        return result;
    }

    List<ElectedValidator> electedValidators() {
        return StakingCalls.decodeElectedValidators(
                succeed(Address.ZERO, SystemContracts.STAKING, Word.ZERO, StakingCalls.electedValidators())
                        .output());
    }
}
