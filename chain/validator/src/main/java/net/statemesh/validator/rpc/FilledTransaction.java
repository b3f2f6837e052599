// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import net.statemesh.evm.transaction.TransactionType;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;

/** Implements {@code eth_fillTransaction}, which completes a transaction for a wallet to sign. */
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
        CallRequest request = CallRequest.of(arguments, 0, chainId);
        TransactionType type = request.type();
        requireFieldsFit(request, arguments.object(0));
        Simulation simulation = Simulation.ofNextBlock(backend, chain);
        Word tip = request.tip();
        Word next = backend.nextBaseFee();
        Word most = request.price()
                .orElseGet(() -> type.hasDynamicFee() ? next.plus(next).plus(tip) : FeeMethods.suggestedPrice(next));
        long gas = request.gas().isPresent() ? request.gas().getAsLong() : simulation.estimate(request);
        simulation.requireValid(request, gas);
        long nonce = request.nonce().orElseGet(() -> backend.pool().nextNonce(request.from()));

        UnsignedTransaction draft = new UnsignedTransaction(chainId, type, nonce, tip, most, gas, request);
        ObjectNode out = JsonNodeFactory.instance.objectNode();
        out.put("raw", draft.encoded().toString());
        return out.set("tx", tx(draft));
    }

    private static void requireFieldsFit(CallRequest request, JsonNode wanted) throws RpcException {
        if (!request.type().hasDynamicFee()
                && (wanted.hasNonNull("maxFeePerGas") || wanted.hasNonNull("maxPriorityFeePerGas"))) {
            throw RpcException.argument(
                    0,
                    "type " + Rendering.type(request.type())
                            + " has no maxFeePerGas or maxPriorityFeePerGas; set gasPrice, or use type 0x2");
        }
        if (request.type() == TransactionType.LEGACY && !request.accessList().isEmpty()) {
            throw RpcException.argument(0, "type 0x0 has no accessList; use type 0x1 or 0x2");
        }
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
        if (draft.type().hasDynamicFee()) {
            out.put("maxFeePerGas", Hex.number(draft.most()));
            out.put("maxPriorityFeePerGas", Hex.number(draft.tip()));
        }
        if (draft.type() != TransactionType.LEGACY) {
            out.set("accessList", Rendering.accessList(request.accessList()));
        }
        if (draft.type() == TransactionType.SET_CODE) {
            out.set("authorizationList", AuthorizationLists.render(request.authorizations()));
        }
        for (String field : new String[] {"v", "r", "s"}) {
            out.put(field, Hex.number(0));
        }
        return out;
    }
}
