// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import static net.statemesh.validator.rpc.SmallChain.CHAIN_ID;
import static net.statemesh.validator.rpc.SmallChain.GUEST;
import static net.statemesh.validator.rpc.SmallChain.GWEI;
import static net.statemesh.validator.rpc.SmallChain.OWNER;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.rlp.RlpItem;
import net.statemesh.evm.rlp.RlpReader;
import net.statemesh.evm.rlp.RlpWriter;
import net.statemesh.evm.transaction.Authorization;
import net.statemesh.evm.transaction.TransactionDraft;
import net.statemesh.evm.transaction.TransactionReader;
import net.statemesh.evm.transaction.TransactionType;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.Receipt;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.store.Writes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WalletRequestsTest {
    /** Stores the timestamp unless it is stored already. */
    private static final Address METER = new Address(0, 1, 1);

    private final SmallChain chain;

    WalletRequestsTest() throws Exception {
        chain = new SmallChain(Map.of(METER, "5f544214600a57425f555b00"));
    }

    @Test
    void estimateHoldsInTheNextBlock() throws Exception {
        chain.send(OWNER, Optional.of(METER), 100_000, 0, "");
        chain.block();
        Map<String, String> call = Map.of("to", METER.toString());
        long gas = Long.decode(chain.result("eth_estimateGas", call).asText());
        assertThat(Long.decode(chain.result("eth_estimateGas", call, "0x1").asText()))
                .isLessThan(gas);
        chain.send(OWNER, Optional.of(METER), gas, 0, "");
        assertThat(chain.block().receipts().getFirst().isSuccess()).isTrue();
    }

    @Test
    void suggestedPriceHasAMargin() throws Exception {
        assertThat(Long.decode(chain.result("eth_gasPrice").asText())).isEqualTo(1_125_000_000);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            eth_call            | {"blobVersionedHashes":["0x01"]}             | 'blobVersionedHashes' is not supported
            eth_estimateGas     | {"vaule":"0x1"}                              | 'vaule' is not supported
            eth_call            | {"type":"0x3"}                               | type is 0x3
            eth_call            | {"type":"0x4"}                               | needs an authorizationList
            eth_call            | {"chainId":"0x1"}                            | this chain has 0x7
            eth_call            | {"authorizationList":"0x1"}                  | must be a list
            eth_call            | {"authorizationList":[{"yParity":"0x0"}]}    | authorizationList[0]: chainId is missing
            eth_call            | {},"latest",{},{"timestamp":"0x1"}           | 'timestamp' is not supported
            eth_fillTransaction | {"type":"0x0","maxFeePerGas":"0x1"}          | set gasPrice
            eth_getLogs         | {"addresses":["0x1"]}                        | 'addresses' is not supported
            eth_simulateV1      | {"blockStateCalls":[{"transactions":[{}]}]}  | 'transactions' is not supported
            """)
    void unsupportedFieldIsRefusedByName(String method, String parameters, String message) throws Exception {
        JsonNode response = chain.raw(
                "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"%s\",\"params\":[%s]}".formatted(method, parameters));
        assertThat(response.at("/error/message").asText()).contains(message);
        assertThat(response.at("/error/code").asInt()).isEqualTo(RpcException.INVALID_ARGUMENT);
    }

    @Test
    void delegationIsRefusedBeforeTheUpgrade() throws Exception {
        for (String method : List.of("eth_fillTransaction", "eth_estimateGas", "eth_call")) {
            assertThat(error(method, delegation(GUEST, 0))).startsWith("transaction type not supported");
        }
        chain.upgrade(Map.of());
        String signed = fillAndSign(delegation(GUEST, 0));
        chain.ledger.removeHead(new Writes());
        assertThat(error("eth_sendRawTransaction", signed)).startsWith("transaction type not supported");
    }

    /** As besu-eth/besu#9230 and #7985, and ethereum/go-ethereum#32078. */
    @Test
    void filledDelegationRunsAndItsAccountCanStillSend() throws Exception {
        chain.upgrade(Map.of());
        Map<String, Object> request = delegation(OWNER, 1);
        String hash =
                chain.result("eth_sendRawTransaction", fillAndSign(request)).asText();
        // the authorization uses nonce 1
        chain.result("eth_sendRawTransaction", payment(2, Word.ONE));
        long time = chain.block().header().timestampSeconds();
        assertThat(chain.result("eth_getStorageAt", OWNER.address().toString(), "0x0")
                        .asText())
                .isEqualTo(Word.of(time).toString());
        assertThat(chain.result("eth_getTransactionByHash", hash).get("authorizationList"))
                .isEqualTo(request.get("authorizationList"));
        assertThat(chain.result("debug_traceTransaction", hash, Map.of("tracer", "prestateTracer"))
                        .has(METER.toString()))
                .isTrue();
        assertThat(chain.block().transactions())
                .extracting(SignedTransaction::nonce)
                .containsExactly(2L);
    }

    @Test
    void authorizationIsRefundedOnlyForAnExistingAccount() throws Exception {
        chain.upgrade(Map.of());
        chain.result("eth_sendRawTransaction", fillAndSign(delegation(SigningKey.of(Word.ONE), 0)));
        chain.result("eth_sendRawTransaction", fillAndSign(delegation(GUEST, 0)));
        List<Receipt> receipts = chain.block().receipts();
        assertThat(receipts.get(0).gasUsed() - receipts.get(1).gasUsed()).isEqualTo(12_500);
    }

    @Test
    void paymentsThatTogetherExceedTheBalanceAreRefused() throws Exception {
        Word most = Word.of(BigInteger.TEN.pow(23).multiply(BigInteger.valueOf(7)));
        chain.result("eth_sendRawTransaction", payment(0, most));
        assertThat(error("eth_sendRawTransaction", payment(1, most)))
                .startsWith("insufficient funds")
                .contains("other pending transactions");
        chain.result("eth_sendRawTransaction", payment(2, Word.ONE));
        chain.block();
        chain.result("eth_sendRawTransaction", payment(1, Word.ONE));
        assertThat(chain.block().transactions()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0x, 0, true",
        "1, 0x, 0, false",
        "0, 0x, 1, false",
        "0, 0x00000000000000000000000000000000000000aa, 0, false"
    })
    void onlyAKeylessDeploymentMayLackAChainId(long nonce, String to, long value, boolean isAccepted) throws Exception {
        RlpWriter fields = new RlpWriter()
                .number(nonce)
                .number(GWEI)
                .number(100_000)
                .text(Bytes.ofHex(to).shared())
                .number(value)
                .text(new byte[1]);
        SigningKey.Signature signed = OWNER.sign(Keccak256.hash(fields.toList()));
        byte[] raw = fields.number(27L + signed.yParity())
                .number(signed.r())
                .number(signed.s())
                .toList();
        assertThat(error("eth_sendRawTransaction", Bytes.wrap(raw).toString()))
                .matches(isAccepted ? "" : "only replay-protected.*");
        assertThat(chain.block().transactions()).hasSize(isAccepted ? 1 : 0);
    }

    private String error(String method, Object parameter) throws Exception {
        return chain.ask(method, parameter).at("/error/message").asText();
    }

    private static String payment(long nonce, Word wei) {
        return new TransactionDraft(
                        CHAIN_ID, nonce, Word.ZERO, GWEI, 21_000, Optional.of(GUEST.address()), wei, Bytes.EMPTY)
                .sign(OWNER)
                .toString();
    }

    private static Map<String, Object> delegation(SigningKey account, long nonce) {
        SigningKey.Signature signed =
                account.sign(new Authorization(Word.ZERO, METER, nonce, 0, Word.ZERO, Word.ZERO).signingHash());
        Authorization authorization =
                new Authorization(Word.ZERO, METER, nonce, signed.yParity(), signed.r(), signed.s());
        return Map.of(
                "from",
                OWNER.address().toString(),
                "to",
                account.address().toString(),
                "authorizationList",
                AuthorizationLists.render(List.of(authorization)));
    }

    private String fillAndSign(Map<String, Object> request) throws Exception {
        String raw = chain.result("eth_fillTransaction", request).get("raw").asText();
        SigningKey.Signature signed =
                OWNER.sign(TransactionReader.read(Bytes.ofHex(raw)).signingHash());
        List<RlpItem> items = ((RlpItem.Sequence)
                        RlpReader.decode(Bytes.ofHex(raw.substring(4)).shared()))
                .items();
        RlpWriter fields = new RlpWriter();
        items.subList(0, items.size() - 3).forEach(fields::item);
        return Bytes.wrap(TransactionType.SET_CODE.envelope(fields.number(signed.yParity())
                        .number(signed.r())
                        .number(signed.s())
                        .toList()))
                .toString();
    }
}
