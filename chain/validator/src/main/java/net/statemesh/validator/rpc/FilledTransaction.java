// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import net.statemesh.evm.transaction.TransactionType;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.Header;

/** {@code eth_fillTransaction}: everything that a wallet needs before it signs, in one answer. */
final class FilledTransaction {
    private final Backend backend;
    private final long chainId;

    FilledTransaction(Backend backend, long chainId) {
        this.backend = backend;
        this.chainId = chainId;
    }

    void addTo(Map<String, Method> methods) {
        methods.put("eth_fillTransaction", this::fill);
    }

    private JsonNode fill(ChainView chain, Arguments arguments) throws RpcException {
        CallRequest request = CallRequest.of(arguments, 0);
        JsonNode wanted = arguments.object(0);
        if (wanted.hasNonNull("chainId") && !wanted.get("chainId").asText().equals(Hex.number(chainId))) {
            throw RpcException.argument(
                    0, "chainId is " + wanted.get("chainId").asText() + "; this chain has " + Hex.number(chainId));
        }
        boolean isOld = wanted.hasNonNull("gasPrice");
        Word tip = request.tip();
        Word next = backend.nextBaseFee();
        Word most =
                request.price().orElseGet(() -> isOld ? next : next.plus(next).plus(tip));
        Header block = chain.head();
        long gas = request.gas().isPresent()
                ? request.gas().getAsLong()
                : new Simulation(backend.engine(), block, chain.state(block), chain::hash).estimate(request);
        long nonce = request.nonce().orElseGet(() -> backend.pool().nextNonce(request.from()));
        TransactionType type = !isOld
                ? TransactionType.DYNAMIC_FEE
                : request.accessList().isEmpty() ? TransactionType.LEGACY : TransactionType.ACCESS_LIST;
        UnsignedTransaction draft = new UnsignedTransaction(chainId, type, nonce, tip, most, gas, request);
        ObjectNode out = JsonNodeFactory.instance.objectNode();
        out.put("raw", draft.encoded().toString());
        return out.set("tx", tx(draft));
    }

    private ObjectNode tx(UnsignedTransaction draft) {
        CallRequest request = draft.request();
        ObjectNode out = JsonNodeFactory.instance.objectNode();
        out.put("type", Rendering.type(draft.type()));
        out.put("chainId", Hex.number(chainId));
        out.put("from", request.from().toString());
        out.put("to", request.to().map(Address::toString).orElse(null));
        out.put("nonce", Hex.number(draft.nonce()));
        out.put("gas", Hex.number(draft.gas()));
        out.put("value", Hex.number(request.value()));
        out.put("input", request.data().toString());
        out.put("gasPrice", Hex.number(draft.most()));
        if (draft.type() == TransactionType.DYNAMIC_FEE) {
            out.put("maxFeePerGas", Hex.number(draft.most()));
            out.put("maxPriorityFeePerGas", Hex.number(draft.tip()));
        }
        if (draft.type() != TransactionType.LEGACY) {
            out.set("accessList", Rendering.accessList(request.accessList()));
        }
        for (String field : new String[] {"v", "r", "s"}) {
            out.put(field, Hex.number(0));
        }
        return out;
    }
}
