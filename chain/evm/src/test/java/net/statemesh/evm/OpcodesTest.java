// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
import net.statemesh.evm.interpreter.HaltReason;
import net.statemesh.evm.state.Log;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.type.Word;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Results and gas of instructions, worked out from appendices G and H of the Yellow Paper and from the EIPs named. */
class OpcodesTest extends ExecutionFixture {
    /** Allocates the first word of memory, so that returning a result costs the same after every program. */
    private static final String PROLOGUE = "5f 51 50 ";

    private static final long PROLOGUE_AND_RETURN_GAS = 20;
    private static final long COLD_SLOT_GAS = 2100;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            ADD                                  | 6003 6004 01               | 7    | 9
            SUB wraps                            | 6001 5f 03                 | -1   | 8
            MUL                                  | 6003 6004 02               | c    | 11
            DIV                                  | 6002 6007 04               | 3    | 11
            DIV by zero                          | 5f 6007 04                 | 0    | 10
            SDIV rounds towards zero             | 6002 6007 5f 03 05         | -3   | 16
            MOD                                  | 6003 6007 06               | 1    | 11
            SMOD has the sign of the dividend    | 6002 6007 5f 03 07         | -1   | 16
            ADDMOD does not wrap                 | 6003 6002 5f 19 08         | 2    | 19
            MULMOD does not wrap                 | 600c 5f 19 5f 19 09        | 9    | 21
            EXP with an exponent of one byte     | 6010 6002 0a               | 10000 | 66
            EXP with an exponent of two bytes    | 610100 6002 0a             | 0    | 116
            SIGNEXTEND                           | 60ff 5f 0b                 | -1   | 10
            LT is unsigned                       | 5f 5f 19 10                | 0    | 10
            GT is unsigned                       | 5f 5f 19 11                | 1    | 10
            SLT                                  | 5f 5f 19 12                | 1    | 10
            SGT                                  | 5f 5f 19 13                | 0    | 10
            EQ                                   | 6005 6005 14               | 1    | 9
            ISZERO                               | 6005 15                    | 0    | 6
            AND                                  | 600c 600a 16               | 8    | 9
            OR                                   | 600c 600a 17               | e    | 9
            XOR                                  | 600c 600a 18               | 6    | 9
            BYTE counts from the left            | 611234 601e 1a             | 12   | 9
            SHL                                  | 6001 6004 1b               | 10   | 9
            SHR                                  | 60ff 6004 1c               | f    | 9
            SAR beyond 255 bits (EIP-145)        | 5f 19 610100 1d            | -1   | 11
            KECCAK256 of nothing                 | 5f 5f 20 | c5d2460186f7233c927e7db2dcc703c0e500b653ca82273b7bfad8045d85a470 | 34
            ADDRESS                              | 30                         | aa   | 2
            BALANCE, cold (EIP-2929)             | 60ff 31                    | 0    | 2603
            BALANCE of a precompile, warm        | 6001 31                    | 0    | 103
            BALANCE of the coinbase (EIP-3651)   | 41 31                      | 0    | 102
            ORIGIN                               | 32 | 1000000000000000000000000000000000000001 | 2
            CALLDATALOAD beyond the input        | 5f 35                      | 0    | 5
            CODESIZE                             | 38                         | a    | 2
            CODECOPY                             | 6002 5f 601e 39 5f 51      | 5f51 | 19
            GASPRICE                             | 3a                         | 3    | 2
            EXTCODESIZE, warm                    | 30 3b                      | b    | 102
            EXTCODEHASH of no account (EIP-1052) | 60ff 3f                    | 0    | 2603
            BLOCKHASH 256 blocks back            | 6102e8 40                  | 2e8  | 23
            BLOCKHASH 257 blocks back            | 6102e7 40                  | 0    | 23
            BLOCKHASH of this block              | 6103e8 40                  | 0    | 23
            TIMESTAMP                            | 42                         | 6553f100 | 2
            NUMBER                               | 43                         | 3e8  | 2
            PREVRANDAO                           | 44                         | 1    | 2
            GASLIMIT                             | 45                         | 10000000000 | 2
            CHAINID                              | 46                         | 7    | 2
            SELFBALANCE                          | 47                         | 3e8  | 5
            BASEFEE                              | 48                         | 2    | 2
            BLOBHASH without blobs               | 5f 49                      | 0    | 5
            BLOBBASEFEE                          | 4a                         | 1    | 2
            MLOAD of word 1024 costs 3n + n²/512 | 617fe0 51                  | 0    | 5123
            MSIZE rounds up to words             | 6021 51 50 59              | 60   | 16
            MSTORE8 and MCOPY (EIP-5656)         | 60ab 601f 53 6001 601f 601e 5e 5f 51 | abab | 29
            SLOAD, cold and then warm            | 5f 54 5f 54                | 0    | 2204
            TSTORE and TLOAD (EIP-1153)          | 6009 5f 5d 5f 5c           | 9    | 207
            JUMP                                 | 6007 56 fe 5b 6001         | 1    | 15
            JUMPI not taken ignores its target   | 5f 60ff 57 6001            | 1    | 18
            PC                                   | 58                         | 3    | 2
            GAS is what remains after it         | 5a                         | 1348c | 2
            DUP2                                 | 6001 6002 81               | 1    | 9
            SWAP2                                | 6001 6002 6003 91          | 1    | 12
            """)
    void computesAndCharges(String name, String program, String expectedHex, long gas)
            throws InvalidTransactionException {
        TransactionResult result = run(PROLOGUE + program + RETURN_TOP);

        assertThat(result.halt()).isEmpty();
        assertThat(word(result).toBigInteger()).isEqualTo(new BigInteger(expectedHex, 16).mod(BigInteger.TWO.pow(256)));
        assertThat(result.gasUsed() - TRANSACTION_GAS - PROLOGUE_AND_RETURN_GAS).isEqualTo(gas);
    }

    /** The gas excludes the first, cold access to the slot. The refund is at most a fifth of the gas used (EIP-2200, EIP-3529). */
    @ParameterizedTest(name = "{0} -> {1} -> {2}")
    @CsvSource({
        "0, 0, 0, 200, 0",
        "0, 1, 2, 20100, 0",
        "0, 1, 0, 20100, 19900",
        "1, 1, 1, 200, 0",
        "1, 2, 3, 3000, 0",
        "1, 0, 0, 3000, 4800",
        "1, 2, 0, 3000, 4800",
        "1, 0, 2, 3000, 0",
        "1, 0, 1, 3000, 2800",
        "1, 2, 1, 3000, 2800"
    })
    void storageIsChargedByItsNetChange(long original, long first, long second, long gas, long refund)
            throws InvalidTransactionException {
        Worlds.deploy(world, CONTRACT, code("00"));
        world.putStorage(CONTRACT, Word.ZERO, Word.of(original));
        long beforeRefund = TRANSACTION_GAS + 2 * (3 + 2) + COLD_SLOT_GAS + gas;

        TransactionResult result = run("60%02x 5f 55 60%02x 5f 55".formatted(first, second));

        assertThat(result.gasUsed()).isEqualTo(beforeRefund - Math.min(refund, beforeRefund / 5));
        assertThat(world.storage(CONTRACT, Word.ZERO)).isEqualTo(Word.of(second));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            01                | STACK_UNDERFLOW
            5b 5f 6004 56     | STACK_OVERFLOW
            fe                | INVALID_OPCODE
            0c                | INVALID_OPCODE
            6008 56 605b      | INVALID_JUMP
            5b 6004 56        | OUT_OF_GAS
            5f 19 51          | OUT_OF_GAS
            6001 5f 5f 3e     | RETURN_DATA_OUT_OF_BOUNDS
            """)
    void exceptionalHaltUsesAllGasAndUndoesWrites(String program, HaltReason reason)
            throws InvalidTransactionException {
        TransactionResult result = run("6001 5f 55 " + program);

        assertThat(result.halt()).contains(reason);
        assertThat(result.gasUsed()).isEqualTo(GAS_LIMIT);
        assertThat(world.storage(CONTRACT, Word.ZERO)).isEqualTo(Word.ZERO);
    }

    @Test
    void logHasItsTopicsInOrder() throws InvalidTransactionException {
        TransactionResult result = run("60ab 5f 53 6002 6001 6001 5f a2");

        assertThat(result.logs()).containsExactly(new Log(CONTRACT, List.of(Word.ONE, Word.of(2)), code("ab")));
        assertThat(result.gasUsed()).isEqualTo(TRANSACTION_GAS + (3 + 2 + 6) + (3 + 3 + 3 + 2) + 3 * 375 + 8);
    }

    @Test
    void transientStorageEndsWithTheTransaction() throws InvalidTransactionException {
        String readThenWrite = "5f 5c 6009 5f 5d" + RETURN_TOP;
        run(readThenWrite);

        assertThat(word(run(readThenWrite))).isEqualTo(Word.ZERO);
    }
}
