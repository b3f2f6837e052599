// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import java.util.Optional;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.interpreter.HaltReason;
import net.statemesh.evm.state.Account;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Contract creation, after section 7 of the Yellow Paper. */
class CreationTest extends ExecutionFixture {
    private static final long AMPLE_GAS = 6_000_000;
    /** Deploys the one byte 00. */
    private static final String INIT = "60015ff3";
    /** Puts {@link #INIT} at offset 28 of the memory. */
    private static final String STORE_INIT = "63" + INIT + " 5f 52 ";

    private static final Address FIRST_OF_SENDER = addressOf("d694" + hex(Worlds.SENDER.toBytes()) + "80");

    private static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    private static Address addressOf(String preimage) {
        return Address.of(Keccak256.hash(code(preimage).shared()));
    }

    private TransactionResult create(String init) throws InvalidTransactionException {
        return send(Optional.empty(), code(init), AMPLE_GAS);
    }

    @Test
    void transactionDeploysWhatItsInitCodeReturns() throws InvalidTransactionException {
        TransactionResult result = create(INIT);

        assertThat(result.created()).contains(FIRST_OF_SENDER);
        assertThat(world.account(FIRST_OF_SENDER)).isEqualTo(new Account(1, Word.ZERO, Keccak256.hash(new byte[1])));
        // creation, four bytes of data, one word of init code (EIP-3860), execution, and one byte of code
        assertThat(result.gasUsed()).isEqualTo(TRANSACTION_GAS + 32_000 + 4 * 16 + 2 + 8 + 200);
    }

    @Test
    void createDerivesTheAddressFromTheCreatorsNonce() throws InvalidTransactionException {
        Address created = Address.of(word(run(STORE_INIT + "6004 601c 6005 f0" + RETURN_TOP)));

        assertThat(created).isEqualTo(addressOf("d694" + hex(CONTRACT.toBytes()) + "01"));
        assertThat(balance(created)).isEqualTo(Word.of(5));
        assertThat(world.accountOrEmpty(CONTRACT).nonce()).isEqualTo(2);
    }

    /** EIP-1014. */
    @Test
    void create2DerivesTheAddressFromSaltAndCodeAndCannotRepeat() throws InvalidTransactionException {
        String program = STORE_INIT + "6009 6004 601c 5f f5" + RETURN_TOP;
        Address expected =
                addressOf("ff" + hex(CONTRACT.toBytes()) + hex(Word.of(9).toBytes())
                        + hex(Keccak256.hash(code(INIT).shared()).toBytes()));

        assertThat(word(run(program))).isEqualTo(expected.toWord());
        assertThat(word(run(program))).isEqualTo(Word.ZERO);
    }

    /** EIP-170, EIP-3541 and EIP-140. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            616000 5f f3          |
            616001 5f f3          | CODE_TOO_LARGE
            60ef 5f 53 6001 5f f3 | CODE_STARTS_WITH_EF
            5f 5f fd              | REVERTED
            """)
    void onlyValidCodeLeavesAnAccount(String init, HaltReason reason) throws InvalidTransactionException {
        assertThat(create(init).halt()).isEqualTo(Optional.ofNullable(reason));
        assertThat(world.account(FIRST_OF_SENDER) != null).isEqualTo(reason == null);
        assertThat(world.accountOrEmpty(Worlds.SENDER).nonce()).isEqualTo(1);
    }

    /** EIP-3860. */
    @Test
    void oversizedInitCodeHaltsTheCreator() throws InvalidTransactionException {
        assertThat(run("61c000 5f 5f f0", AMPLE_GAS).halt()).isEmpty();
        assertThat(run("61c001 5f 5f f0", AMPLE_GAS).halt()).contains(HaltReason.INIT_CODE_TOO_LARGE);
    }

    /** EIP-6780. */
    @Test
    void contractThatDestroysItselfInItsFirstTransactionIsRemoved() throws InvalidTransactionException {
        assertThat(create("6001 5f 55 33 ff").isSuccess()).isTrue();

        assertThat(world.account(FIRST_OF_SENDER)).isNull();
        assertThat(world.hasStorage(FIRST_OF_SENDER)).isFalse();
    }
}
