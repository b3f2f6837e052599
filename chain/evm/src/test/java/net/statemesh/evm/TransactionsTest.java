// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import net.statemesh.evm.crypto.SignatureRecovery;
import net.statemesh.evm.transaction.AccessListEntry;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.transaction.Rejection;
import net.statemesh.evm.transaction.SenderChecks;
import net.statemesh.evm.transaction.Transaction;
import net.statemesh.evm.transaction.TransactionReader;
import net.statemesh.evm.transaction.TransactionType;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Validity and fees of transactions. The base fee is 2 wei. */
class TransactionsTest extends ExecutionFixture {
    /** The example in EIP-155, signed with the key 0x4646…46. */
    private static final String SIGNED =
            "f86c098504a817c800825208943535353535353535353535353535353535353535880de0b6b3a76400008025"
                    + "a028ef61340bd939bc2195fe537567866003e1a15d3c71ff63e1590620aa636276"
                    + "a067cbe9d8997f761aecb703304b3800ccf555c9f3dc64214b297fb1966a3b6d83";

    private static Transaction dynamicFee(
            long nonce, long tip, long maxFee, long gas, long value, List<AccessListEntry> accessList) {
        return new Transaction(
                TransactionType.DYNAMIC_FEE,
                OptionalLong.of(Worlds.CHAIN_ID),
                nonce,
                Word.of(tip),
                Word.of(maxFee),
                gas,
                Optional.of(CONTRACT),
                Word.of(value),
                Bytes.EMPTY,
                accessList,
                Word.ZERO,
                List.of(),
                0,
                Word.ONE,
                Word.ONE,
                Word.ZERO,
                Word.ZERO);
    }

    private static void assertRejected(Rejection expected, ThrowingCallable attempt) {
        assertThatExceptionOfType(InvalidTransactionException.class)
                .isThrownBy(attempt)
                .extracting(InvalidTransactionException::rejection)
                .isEqualTo(expected);
    }

    private static Address sender(String encoded, long chainId) throws InvalidTransactionException {
        return new SenderChecks(chainId, false, SignatureRecovery.fastest())
                .sender(TransactionReader.read(code(encoded)));
    }

    @Test
    void signatureNamesTheSenderOnItsOwnChainOnly() throws InvalidTransactionException {
        assertThat(sender(SIGNED, 1)).isEqualTo(Address.ofHex("9d8a62f656a8d1615c1294fd71e9cfb3e4855a4f"));
        assertRejected(Rejection.WRONG_CHAIN, () -> sender(SIGNED, 2));
        assertRejected(Rejection.MALFORMED, () -> sender(SIGNED + "00", 1));
        // s in the upper half of the curve's order (EIP-2)
        assertRejected(Rejection.INVALID_SIGNATURE, () -> sender(SIGNED.replace("a067cb", "a087cb"), 1));
    }

    /** EIP-1559: the price is the base fee plus as much of the tip as the maximum fee allows. */
    @ParameterizedTest
    @CsvSource({"0, 10, 2", "3, 10, 5", "3, 4, 4"})
    void baseFeeIsBurnedAndTheTipGoesToTheCoinbase(long tip, long maxFee, long price)
            throws InvalidTransactionException {
        execute(dynamicFee(0, tip, maxFee, GAS_LIMIT, 7, List.of()));

        assertThat(balance(Worlds.SENDER)).isEqualTo(Worlds.WEALTH.minus(Word.of(7 + TRANSACTION_GAS * price)));
        assertThat(balance(Worlds.COINBASE)).isEqualTo(Word.of(TRANSACTION_GAS * (price - 2)));
        assertThat(balance(CONTRACT)).isEqualTo(Word.of(7));
    }

    /** EIP-2028. */
    @Test
    void zeroBytesOfDataAreCheaper() throws InvalidTransactionException {
        assertThat(send(Optional.of(CONTRACT), code("000001"), GAS_LIMIT).gasUsed())
                .isEqualTo(TRANSACTION_GAS + 2 * 4 + 16);
    }

    /** EIP-2930. */
    @Test
    void accessListIsPaidForAndWarmsItsSlots() throws InvalidTransactionException {
        Worlds.deploy(world, CONTRACT, code("5f 54"));
        List<AccessListEntry> list = List.of(new AccessListEntry(CONTRACT, List.of(Word.ZERO)));

        assertThat(execute(dynamicFee(0, 0, 2, GAS_LIMIT, 0, list)).gasUsed())
                .isEqualTo(TRANSACTION_GAS + 2400 + 1900 + 2 + 100);
    }

    @Test
    void revertedTransactionPaysForItsGasAndKeepsItsValue() throws InvalidTransactionException {
        Worlds.deploy(world, CONTRACT, code("5f 5f fd"));

        execute(dynamicFee(0, 0, 2, GAS_LIMIT, 7, List.of()));

        assertThat(balance(Worlds.SENDER)).isEqualTo(Worlds.WEALTH.minus(Word.of(2 * (TRANSACTION_GAS + 4))));
        assertThat(world.accountOrEmpty(Worlds.SENDER).nonce()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            0, 0, 2, 21000,         0,                   NONCE_TOO_LOW
            2, 0, 2, 21000,         0,                   NONCE_TOO_HIGH
            1, 0, 2, 20999,         0,                   INTRINSIC_GAS_TOO_LOW
            1, 0, 1, 21000,         0,                   MAX_FEE_BELOW_BASE_FEE
            1, 3, 2, 21000,         0,                   PRIORITY_FEE_ABOVE_MAX_FEE
            1, 0, 2, 1099511627777, 0,                   GAS_LIMIT_ABOVE_BLOCK
            1, 0, 2, 21000,         4611686018427387904, INSUFFICIENT_FUNDS
            """)
    void invalidTransactionChangesNothing(long nonce, long tip, long maxFee, long gas, long value, Rejection rejection)
            throws InvalidTransactionException {
        run("00");
        Word before = world.root();

        assertRejected(rejection, () -> execute(dynamicFee(nonce, tip, maxFee, gas, value, List.of())));
        assertThat(world.root()).isEqualTo(before);
    }

    /** EIP-3607. */
    @Test
    void senderWithCodeIsRejected() {
        Worlds.deploy(world, Worlds.SENDER, code("00"));

        assertRejected(Rejection.SENDER_HAS_CODE, () -> send(Optional.of(CONTRACT), Bytes.EMPTY, GAS_LIMIT));
    }
}
