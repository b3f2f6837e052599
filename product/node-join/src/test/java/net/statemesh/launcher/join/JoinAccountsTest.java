// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import net.statemesh.client.KeyFile;
import net.statemesh.evm.crypto.SigningKey;
import org.junit.jupiter.api.Test;

class JoinAccountsTest {
    private final SigningKey operator = KeyFile.generate();
    private final SigningKey owner = KeyFile.generate();

    @Test
    void theOwnerPaysTheBondAndTheOperatorPaysForTheTower() {
        JoinAccounts accounts = JoinAccounts.of(Optional.of(operator), Optional.of(owner));

        assertThat(accounts.payer()).isSameAs(owner);
        requireFunds(accounts, 11, 3);
        assertThatThrownBy(() -> requireFunds(accounts, 10, 100))
                .hasMessageContaining(owner.address() + " has 10 MESH; the bond and gas need 10.1 MESH");
        assertThatThrownBy(() -> requireFunds(accounts, 100, 2))
                .hasMessageContaining(operator.address() + " has 2 MESH; the tower and gas need 2.1 MESH");
    }

    @Test
    void withoutAnOwnerTheOperatorPaysForBoth() {
        JoinAccounts accounts = JoinAccounts.of(Optional.of(operator), Optional.empty());

        assertThat(accounts.payer()).isSameAs(operator);
        requireFunds(accounts, 0, 13);
        assertThatThrownBy(() -> requireFunds(accounts, 100, 12)).hasMessageContaining("need 12.1 MESH");
    }

    @Test
    void theOwnerKeyNeverBecomesTheStoredKey() {
        assertThatThrownBy(() -> JoinAccounts.of(Optional.empty(), Optional.of(owner)))
                .hasMessageContaining("no key was given to pay for the tower");
        assertThatThrownBy(() -> JoinAccounts.of(Optional.of(owner), Optional.of(owner)))
                .hasMessageContaining("which the node stores");
    }

    @Test
    void onlyThePayerIsAcceptedAsTheOwnerOfABond() {
        List<BondRecord> bonds =
                List.of(new BondRecord("eu-1", "", owner.address().toString(), ""));

        BondRecord.requirePayer(bonds, owner);
        assertThatThrownBy(() -> BondRecord.requirePayer(bonds, operator)).hasMessageContaining("has paid no bond");
    }

    private void requireFunds(JoinAccounts accounts, long ofOwner, long ofOperator) {
        accounts.requireFunds(
                mesh(10), mesh(2), account -> mesh(account.equals(owner.address()) ? ofOwner : ofOperator));
    }

    private static BigInteger mesh(long amount) {
        return BigInteger.TEN.pow(18).multiply(BigInteger.valueOf(amount));
    }
}
