// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm;

import static org.assertj.core.api.Assertions.assertThat;

import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Message calls, after section 8 of the Yellow Paper. */
class CallsTest extends ExecutionFixture {
    private static final Address CALLEE = new Address(0, 0, 0xbb);
    private static final Address ABSENT = new Address(0, 0, 0xcc);
    /** Calls {@link #CALLEE} without input or value, and leaves the success flag. */
    private static final String CALL = "5f 5f 5f 5f 5f 60bb 5a f1";

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            CALL         | 5f 60bb 5a f1 | bb | aa
            CALLCODE     | 5f 60bb 5a f2 | aa | aa
            DELEGATECALL | 60bb 5a f4    | aa | 1000000000000000000000000000000000000001
            """)
    void kindOfCallDecidesStorageAndCaller(String name, String call, String storageOwner, String caller)
            throws InvalidTransactionException {
        Worlds.deploy(world, CALLEE, code("33 5f 55"));

        assertThat(word(run("5f 5f 5f 5f " + call + RETURN_TOP))).isEqualTo(Word.ONE);
        assertThat(world.storage(Address.of(Word.ofHex(storageOwner)), Word.ZERO))
                .isEqualTo(Word.ofHex(caller));
    }

    /** SSTORE, TSTORE, LOG0, CREATE, SELFDESTRUCT and a call with value (EIP-214). */
    @ParameterizedTest
    @ValueSource(strings = {"5f 5f 55", "5f 5f 5d", "5f 5f a0", "5f 5f 5f f0", "5f ff", "5f 5f 5f 5f 6001 60cc 5f f1"})
    void staticCallForbidsChanges(String callee) throws InvalidTransactionException {
        Worlds.deploy(world, CALLEE, code(callee));

        assertThat(word(run("5f 5f 5f 5f 60bb 5a fa" + RETURN_TOP))).isEqualTo(Word.ZERO);
        assertThat(word(run(CALL + RETURN_TOP))).isEqualTo(Word.ONE);
    }

    @Test
    void revertUndoesOnlyTheCalleeAndReturnsItsData() throws InvalidTransactionException {
        Worlds.deploy(world, CALLEE, code("6001 5f 55 5f 5f a0 602a 5f 52 6020 5f fd"));

        TransactionResult result = run("6007 5f 55 " + CALL + " 3d 5f 5f 3e 6020 5f f3");

        assertThat(word(result)).isEqualTo(Word.of(0x2a));
        assertThat(result.logs()).isEmpty();
        assertThat(world.storage(CALLEE, Word.ZERO)).isEqualTo(Word.ZERO);
        assertThat(world.storage(CONTRACT, Word.ZERO)).isEqualTo(Word.of(7));
    }

    /** EIP-150. */
    @Test
    void callerKeepsOneSixtyFourthOfItsGas() throws InvalidTransactionException {
        Worlds.deploy(world, CALLEE, code("5a" + RETURN_TOP));
        long pushes = 3 + 4 * 2 + 3 + 2 + 3;
        long available = GAS_LIMIT - TRANSACTION_GAS - pushes - 2600 - 3;

        TransactionResult result = run("6020 5f 5f 5f 5f 60bb 5f 19 f1 6020 5f f3");

        assertThat(word(result)).isEqualTo(Word.of(available - available / 64 - 2));
    }

    @Test
    void transferToANewAccountPaysForItAndGetsTheStipendBack() throws InvalidTransactionException {
        TransactionResult result = run("5f 5f 5f 5f 6005 60cc 5f f1");

        assertThat(result.gasUsed()).isEqualTo(TRANSACTION_GAS + 16 + 2600 + 9000 + 25_000 - 2300);
        assertThat(balance(ABSENT)).isEqualTo(Word.of(5));
        assertThat(balance(CONTRACT)).isEqualTo(Word.of(995));
    }

    /** EIP-2200. */
    @Test
    void stipendIsNotEnoughForAnyWriteToStorage() throws InvalidTransactionException {
        Worlds.deploy(world, CALLEE, code("5f 5f 55"));

        assertThat(word(run("5f 5f 5f 5f 6001 60bb 5f f1" + RETURN_TOP))).isEqualTo(Word.ZERO);
        assertThat(balance(CALLEE)).isEqualTo(Word.of(1000));
    }

    @Test
    void transferBeyondTheBalanceFailsWithoutHaltingTheCaller() throws InvalidTransactionException {
        assertThat(word(run("5f 5f 5f 5f 6103e9 60cc 5f f1" + RETURN_TOP))).isEqualTo(Word.ZERO);
        assertThat(world.account(ABSENT)).isNull();
    }

    @Test
    void callsNestTo1024Levels() throws InvalidTransactionException {
        run("5f 54 6001 01 5f 55 5f 5f 5f 5f 5f 30 5a f1", 1L << 40);

        assertThat(world.storage(CONTRACT, Word.ZERO)).isEqualTo(Word.of(1025));
    }

    /** EIP-6780. */
    @Test
    void selfDestructOfAnOlderContractOnlyMovesItsBalance() throws InvalidTransactionException {
        run("6001 5f 55 60cc ff");

        assertThat(balance(ABSENT)).isEqualTo(Word.of(1000));
        assertThat(balance(CONTRACT)).isEqualTo(Word.ZERO);
        assertThat(world.storage(CONTRACT, Word.ZERO)).isEqualTo(Word.ONE);
    }
}
