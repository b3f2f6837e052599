// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SystemContractsTest {
    private static final int MAX_CODE_BYTES = 24_576; // EIP-170

    @Test
    void contractsAreWhereDocsSay() {
        assertThat(SystemContracts.STAKING.address()).hasToString("0x000000000000000000000000005374616b696e67");
        assertThat(SystemContracts.FAUCET.address()).hasToString("0x0000000000000000000000000000466175636574");
    }

    /** Every node must replay history with the same bytes. A change to a released contract needs a new version, not a new hash. */
    @ParameterizedTest
    @CsvSource({
        "1, Staking, 5ecdd1dddcaeedcb88766944a2b7a9acd49127be077d6dbd9f2815ee638b19b6",
        "1, TimeTowers, aad701115d139154575aebed7630ce47360587cde580cac5221894aadcfd2f14",
        "1, Faucet, f96787683a048c9e278e6d8e62564c4dd23edd16440161ad273b844f8401f9c4",
        "2, Staking, cd384dcc8e821151415af852e3f8d6fbf9754993694c43c085c4f0834fe7004d",
        "2, TimeTowers, f40fb640198bdf12d13f514ad0ade4daeb783a23c0ab05da7a26c0b7d450c841",
        "2, Registry, 6fe28cee1e6fef82b618bf1855490afe094cd5e0fa8c688ddb5f41055a8bc264",
        "3, TimeTowers, 556eb9b015836f66f0ec28d4d821bc8897644277f1611dd1a1b64297e8041663",
        "3, Registry, 7cc890c1ce7fb1bdcc79eeb1b3276b00cd1169f35fe516aa125d052fd4509878",
        "3, Bonds, 9ccfd1b6c41965eac6c70fa47f73033e831eab698151ffd21fc7ef1f887f6456"
    })
    void releasedBytecodeIsFrozen(int version, String name, String sha256) throws GeneralSecurityException {
        byte[] code = SystemContract.named(name, version).runtimeCode().shared();

        assertThat(HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(code)))
                .isEqualTo(sha256);
        assertThat(code.length).isLessThanOrEqualTo(MAX_CODE_BYTES);
    }

    @Test
    void toolsLearnTheFunctions() {
        assertThat(SystemContracts.STAKING.abi()).startsWith("[{").contains("\"name\":\"electedValidators\"");
    }
}
