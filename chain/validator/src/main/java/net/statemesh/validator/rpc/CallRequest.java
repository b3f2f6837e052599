// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import net.statemesh.evm.transaction.AccessListEntry;
import net.statemesh.evm.transaction.Transaction;
import net.statemesh.evm.transaction.TransactionType;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import org.jspecify.annotations.Nullable;

/**
 * A transaction that nobody has signed, as calls and estimates name it.
 *
 * @param gas empty for as much as there may be
 * @param price what is paid at most, in wei a gas; empty when the question is not about money
 */
record CallRequest(
        Address from,
        Optional<Address> to,
        Word value,
        Bytes data,
        OptionalLong gas,
        Optional<Word> price,
        Word tip,
        OptionalLong nonce,
        List<AccessListEntry> accessList) {
    static CallRequest of(Arguments arguments, int index) throws RpcException {
        JsonNode object = arguments.object(index);
        try {
            return of(object);
        } catch (IllegalArgumentException e) {
            throw RpcException.argument(index, "" + e.getMessage());
        }
    }

    private static CallRequest of(JsonNode object) {
        Bytes input = field(object, "input", Hex::toBytes);
        Bytes data = field(object, "data", Hex::toBytes);
        if (input != null && data != null && !input.equals(data)) {
            throw new IllegalArgumentException("input and data differ; set only one of them");
        }
        Word gasPrice = field(object, "gasPrice", Hex::toNumber);
        Word maxFee = field(object, "maxFeePerGas", Hex::toNumber);
        Word tip = field(object, "maxPriorityFeePerGas", Hex::toNumber);
        if (gasPrice != null && (maxFee != null || tip != null)) {
            throw new IllegalArgumentException("both gasPrice and (maxFeePerGas or maxPriorityFeePerGas) specified");
        }
        Word price = gasPrice != null ? gasPrice : maxFee;
        Address from = field(object, "from", Hex::toAddress);
        Long gas = field(object, "gas", Hex::toLong);
        Long nonce = field(object, "nonce", Hex::toLong);
        Word value = field(object, "value", Hex::toNumber);
        return new CallRequest(
                from == null ? Address.ZERO : from,
                Optional.ofNullable(field(object, "to", Hex::toAddress)),
                value == null ? Word.ZERO : value,
                input != null ? input : data != null ? data : Bytes.EMPTY,
                gas == null ? OptionalLong.empty() : OptionalLong.of(gas),
                Optional.ofNullable(price).filter(each -> !each.isZero()),
                gasPrice != null ? gasPrice : tip == null ? Word.ZERO : tip,
                nonce == null ? OptionalLong.empty() : OptionalLong.of(nonce),
                accessList(object.get("accessList")));
    }

    private static <T> @Nullable T field(JsonNode object, String name, Function<String, T> parser) {
        JsonNode node = object.get(name);
        if (node == null || node.isNull()) {
            return null;
        }
        if (!node.isTextual()) {
            throw new IllegalArgumentException(name + " is a string in hex, not " + node.getNodeType());
        }
        try {
            return parser.apply(node.textValue());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
        }
    }

    private static List<AccessListEntry> accessList(@Nullable JsonNode list) {
        List<AccessListEntry> entries = new ArrayList<>();
        if (list != null && !list.isNull()) {
            for (JsonNode entry : list) {
                List<Word> slots = new ArrayList<>();
                entry.path("storageKeys").forEach(key -> slots.add(Hex.toHash(key.asText())));
                entries.add(
                        new AccessListEntry(Hex.toAddress(entry.path("address").asText()), slots));
            }
        }
        return entries;
    }

    CallRequest with(List<AccessListEntry> list) {
        return new CallRequest(from, to, value, data, gas, price, tip, nonce, list);
    }

    /** With this much gas, sent by an account with this nonce; it costs nothing where no price was named. */
    Transaction transaction(long chainId, long gasLimit, long accountNonce) {
        Word most = price.orElse(Word.ZERO);
        return new Transaction(
                accessList.isEmpty() ? TransactionType.DYNAMIC_FEE : TransactionType.ACCESS_LIST,
                OptionalLong.of(chainId),
                accountNonce,
                tip.compareTo(most) < 0 ? tip : most,
                most,
                gasLimit,
                to,
                value,
                data,
                accessList,
                Word.ZERO,
                List.of(),
                0,
                Word.ONE,
                Word.ONE,
                Word.ZERO,
                Word.ZERO);
    }
}
