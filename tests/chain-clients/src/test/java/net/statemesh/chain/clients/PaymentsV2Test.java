// SPDX-License-Identifier: Apache-2.0
package net.statemesh.chain.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.Token;
import net.statemesh.payments.evm.Artifact;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Transactor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** viem and OpenZeppelin's Merkle library deposit, claim and withdraw with the second version of the payments contract. */
@Tag("acceptance")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class PaymentsV2Test {
    private static final long DEPOSIT = 2_400_000_000L;
    private static final long CHARGE = 12_345;
    private static final long MAX_CLAIM_GAS = 120_000;

    @TempDir
    Path folder;

    @Test
    void theSettlerPaysAWithdrawalAtOnceOnOurChain() throws Exception {
        try (DevNode node = new DevNode(0)) {
            JsonNode result = settle(node.port(), false);

            assertThat(result.path("claimGas").asLong()).isBetween(21_000L, MAX_CLAIM_GAS);
        }
    }

    /** Only anvil lets a test move the chain's time forward by a day. */
    @Test
    void aCustomerForcesAWithdrawalWithoutTheZone() throws Exception {
        try (AnvilProgram anvil = new AnvilProgram()) {
            JsonNode result = settle(anvil.port(), true);

            assertThat(result.path("waitedSeconds").asLong()).isBetween(23 * 3600L, 24 * 3600L);
        }
    }

    private JsonNode settle(int port, boolean isForced) throws IOException, InterruptedException {
        String url = "http://127.0.0.1:" + port;
        Transactor deployer = Transactor.shared(Chain.at(url), Account.CAST.signing());
        Address token = deployer.deploy(Token.creation("Test", "TEST", Account.VIEM.address(), DEPOSIT), Word.ZERO);
        Address payments = deployer.deploy(
                Artifact.load(PaymentsContract.class, "PaymentsV2").creation("(address)", token), Word.ZERO);

        String output = MoneyScript.install(folder, "payments-v2.mjs")
                .run(
                        url,
                        Map.of(
                                "payments", payments,
                                "token", token,
                                "zoneKey", Account.FORGE.key(),
                                "deposit", DEPOSIT,
                                "charge", CHARGE,
                                "isForced", isForced));

        System.out.println(output);
        JsonNode result = Workbench.JSON.readTree(output);
        assertThat(result.path("earlyWithdrawal").asText()).isEqualTo("WithdrawalNotDue");
        assertThat(result.path("tokens").path("operator").asLong()).isEqualTo(CHARGE);
        assertThat(result.path("tokens").path("customer").asLong()).isEqualTo(DEPOSIT - CHARGE);
        assertThat(result.path("tokens").path("contract").asText()).isEqualTo("0");
        return result;
    }
}
