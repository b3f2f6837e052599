// SPDX-License-Identifier: Apache-2.0
package net.statemesh.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.statemesh.client.Submission.Fees;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.transaction.TransactionDraft;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SubmissionTest {
    private static final Optional<Address> TO = Optional.of(Address.ofHex("0x" + "11".repeat(20)));
    private static final Bytes INPUT = Bytes.ofHex("0xabcd");

    private final List<String> methods = new ArrayList<>();
    private final List<Object> sent = new ArrayList<>();
    private SigningKey key;
    private Submission submission;

    @BeforeEach
    void prepare(@TempDir Path folder) {
        key = KeyFile.readOrMake(folder.resolve("account.key"));
        submission = new Submission(this::respond, key, TO, BigInteger.TEN, INPUT);
    }

    @Test
    void estimatedTransactionFollowsThePendingOnesAndOffersTwiceThePrice() {
        assertThat(submission.send(submission.estimate(500))).isEqualTo("0x99");

        assertThat(sent).containsExactly(signed(7, 5, 0, 32, 21_500).toString());
    }

    @Test
    void tipAboveTheMaximumFeeRaisesIt() {
        Fees fees = Fees.current(this::respond, 30_000).withTip(BigInteger.valueOf(40));

        assertThat(fees.maxCostWei()).isEqualTo(1_200_000);
        assertThat(submission.sign("latest", fees)).isEqualTo(signed(7, 3, 40, 40, 30_000));
    }

    @Test
    void knownChainAndNonceNeedNoRequest() {
        Fees fees = new Fees(30_000, BigInteger.TEN, BigInteger.ONE);

        assertThat(submission.sign(9, 2, fees)).isEqualTo(signed(9, 2, 1, 10, 30_000));
        assertThat(methods).isEmpty();
    }

    private Bytes signed(long chainId, long nonce, long tip, long maxFee, long gas) {
        return new TransactionDraft(chainId, nonce, Word.of(tip), Word.of(maxFee), gas, TO, Word.of(10), INPUT)
                .sign(key);
    }

    private JsonNode respond(String method, Object... params) {
        methods.add(method);
        return new TextNode(
                switch (method) {
                    case "eth_chainId" -> "0x7";
                    case "eth_gasPrice" -> "0x10";
                    case "eth_estimateGas" -> "0x5208";
                    case "eth_getTransactionCount" -> params[1].equals("pending") ? "0x5" : "0x3";
                    case "eth_sendRawTransaction" -> {
                        sent.add(params[0]);
                        yield "0x99";
                    }
                    default -> throw new AssertionError(method);
                });
    }
}
