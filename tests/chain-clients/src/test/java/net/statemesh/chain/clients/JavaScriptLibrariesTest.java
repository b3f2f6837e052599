// SPDX-License-Identifier: Apache-2.0
package net.statemesh.chain.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import net.statemesh.ledger.block.SystemCall;
import net.statemesh.validator.genesis.DevNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The same program with the same account against both chains sees the same. */
@Tag("acceptance")
@ExtendWith(Chains.Provider.class)
class JavaScriptLibrariesTest {
    @Test
    void viemSeesWhatItSeesOfAnvil(Chains chains, Workbench workbench) throws Exception {
        ObjectNode ours = (ObjectNode) workbench.script("viem", chains.ours, Account.VIEM);
        ObjectNode anvils = (ObjectNode) workbench.script("viem", chains.anvil, Account.VIEM);
        // anvil answers refused transactions with -32003, geth and we with -32000; viem has a general error for each
        assertThat(ours.remove("underpriced").path("kind").asText()).isEqualTo("InvalidInputRpcError");
        anvils.remove("underpriced");
        assertThat(ours).isEqualTo(anvils);
        assertThat(ours.at("/ownError/decoded").asText()).isEqualTo("Refused");
        assertThat(ours.at("/nonceTooLow/kind").asText()).isEqualTo("NonceTooLowError");
        assertThat(ours.at("/noFunds/kind").asText()).isEqualTo("InsufficientFundsError");
    }

    @Test
    void ethersSeesWhatItSeesOfAnvil(Chains chains, Workbench workbench) throws Exception {
        JsonNode ours = workbench.script("ethers", chains.ours, Account.ETHERS);
        assertThat(ours).isEqualTo(workbench.script("ethers", chains.anvil, Account.ETHERS));
        assertThat(ours.at("/ownError/name").asText()).isEqualTo("Refused");
        assertThat(ours.at("/nonceTooLow/code").asText()).isEqualTo("NONCE_EXPIRED");
        assertThat(ours.at("/underpriced/code").asText()).isEqualTo("REPLACEMENT_UNDERPRICED");
    }

    @Test
    void viemDelegatesAndVerifiesPasskeysAsOnAnvil(Chains chains, Workbench workbench) throws Exception {
        JsonNode ours = workbench.script("osaka", chains.ours, Account.OSAKA);
        assertThat(ours).isEqualTo(workbench.script("osaka", chains.anvil, Account.OSAKA));
        assertThat(ours.at("/sponsored/number").asText()).isEqualTo("11");
        assertThat(ours.at("/own/code").asText()).startsWith("0xef0100");
        assertThat(ours.at("/cleared/code").asText()).isEqualTo("0x");
        assertThat(ours.get("passkey").asText()).endsWith("01");
    }

    @Test
    void clientsReadSystemTransactions(Chains chains, Workbench workbench) throws Exception {
        Requests requests = new Requests(chains.ours);
        await().atMost(Duration.ofMinutes(3))
                .until(() -> requests.ask("statemesh_status").get("epoch").asInt() > 1);
        JsonNode seen = workbench.script("system", chains.ours, Account.GUEST);
        String caller = SystemCall.CALLER.toString();
        assertThat(seen.get("senders"))
                .hasSize(4)
                .allSatisfy(sender -> assertThat(sender.asText()).isEqualToIgnoringCase(caller));
        assertThat(workbench.cast(chains.ours, "tx", seen.get("hash").asText(), "from"))
                .isEqualToIgnoringCase(caller);
    }

    @Test
    void viemBatchesReadsThroughMulticall(Chains chains, Workbench workbench) throws Exception {
        JsonNode seen = workbench.script("multicall", chains.ours, Account.GUEST);

        assertThat(seen.get("chainId").asLong()).isEqualTo(DevNetwork.CHAIN_ID);
        assertThat(seen.get("unknown").asText()).isEqualTo("failure");
    }
}
