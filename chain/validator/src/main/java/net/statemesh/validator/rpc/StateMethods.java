// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.statemesh.evm.TransactionResult;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.state.Account;
import net.statemesh.evm.transaction.AccessListEntry;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.Header;
import net.statemesh.ledger.state.StateProof;
import net.statemesh.ledger.state.StoredWorld;

/** The RPC methods that read the state or simulate calls on it. */
final class StateMethods {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    /** Each proof of an older state undoes all later changes, so its depth is limited. */
    private static final long MAX_PROOF_DEPTH = 1_024;

    private static final int MAX_KEYS = 1_024;
    /** An access list changes gas costs and can thus change the execution, so the search repeats. */
    private static final int MAX_ACCESS_ROUNDS = 8;

    private final Backend backend;

    StateMethods(Backend backend) {
        this.backend = backend;
    }

    void addTo(Map<String, Method> methods) {
        methods.put(
                "eth_getBalance",
                (chain, arguments) ->
                        JSON.textNode(Hex.number(account(chain, arguments).balance())));
        methods.put("eth_getTransactionCount", this::nonce);
        methods.put("eth_getCode", (chain, arguments) -> {
            Address address = arguments.address(0);
            StoredWorld world = chain.state(chain.existing(arguments, 1));
            Account account = world.accountOrEmpty(address);
            return JSON.textNode(
                    account.codeHash().equals(Keccak256.EMPTY)
                            ? "0x"
                            : world.code(account.codeHash()).toString());
        });
        methods.put("eth_getStorageAt", (chain, arguments) -> {
            Address address = arguments.address(0);
            Word slot = storageKey(arguments.text(1));
            return JSON.textNode(chain.state(chain.existing(arguments, 2))
                    .storage(address, slot)
                    .toString());
        });
        methods.put("eth_getStorageValues", StateMethods::storageValues);
        methods.put("eth_getProof", StateMethods::proof);
        methods.put("eth_call", this::call);
        methods.put(
                "eth_estimateGas",
                (chain, arguments) ->
                        JSON.textNode(Hex.number(forSending(chain, arguments).estimate(request(arguments)))));
        methods.put("eth_createAccessList", this::accessList);
    }

    private static Account account(ChainView chain, Arguments arguments) throws RpcException {
        Address address = arguments.address(0);
        return chain.state(chain.existing(arguments, 1)).accountOrEmpty(address);
    }

    private JsonNode nonce(ChainView chain, Arguments arguments) throws RpcException {
        long nonce = hasTag(arguments, "pending")
                ? backend.pool().nextNonce(arguments.address(0))
                : account(chain, arguments).nonce();
        return JSON.textNode(Hex.number(nonce));
    }

    /** Parses a slot from up to 64 hexadecimal digits. */
    private static Word storageKey(String text) throws RpcException {
        String digits = text.startsWith("0x") || text.startsWith("0X") ? text.substring(2) : text;
        if (digits.length() > 2 * Word.BYTES) {
            throw new RpcException(
                    RpcException.REFUSED, "unable to decode storage key: hex string too long, want at most 32 bytes");
        }
        if (!digits.matches("[0-9a-fA-F]*")) {
            throw new RpcException(RpcException.REFUSED, "unable to decode storage key: hex string invalid");
        }
        return digits.isEmpty() ? Word.ZERO : Word.ofHex(digits);
    }

    private static JsonNode storageValues(ChainView chain, Arguments arguments) throws RpcException {
        JsonNode wanted = arguments.object(0);
        if (wanted.isEmpty()) {
            throw new RpcException(RpcException.INVALID_ARGUMENT, "empty request");
        }
        StoredWorld world = chain.state(chain.existing(arguments, 1));
        ObjectNode out = JSON.objectNode();
        int count = 0;
        for (Map.Entry<String, JsonNode> entry : wanted.properties()) {
            Address address = new Arguments(JSON.arrayNode().add(entry.getKey())).address(0);
            ArrayNode values = out.putArray(entry.getKey());
            for (JsonNode slot : entry.getValue()) {
                if (++count > MAX_KEYS) {
                    throw new RpcException(
                            RpcException.INVALID_ARGUMENT, "too many slots: at most " + MAX_KEYS + " are accepted");
                }
                values.add(world.storage(address, storageKey(slot.asText())).toString());
            }
        }
        return out;
    }

    private static JsonNode proof(ChainView chain, Arguments arguments) throws RpcException {
        Address address = arguments.address(0);
        List<Word> slots = new ArrayList<>();
        List<String> names = new ArrayList<>();
        for (JsonNode key : arguments.optional(1).orElseGet(JSON::arrayNode)) {
            Word slot = storageKey(key.asText());
            slots.add(slot);
            // Echo 32-byte keys unchanged, and shorter ones as quantities.
            names.add(key.asText().length() == 2 + 2 * Word.BYTES ? slot.toString() : Hex.number(slot));
        }
        if (slots.size() > MAX_KEYS) {
            throw new RpcException(
                    RpcException.INVALID_ARGUMENT, "too many keys: at most " + MAX_KEYS + " are proven at a time");
        }
        Header block = chain.existing(arguments, 2);
        chain.state(block);
        if (chain.head().number() - block.number() > MAX_PROOF_DEPTH) {
            throw new RpcException(
                    RpcException.REFUSED,
                    "proofs are made for the latest " + MAX_PROOF_DEPTH + " blocks; block " + block.number() + " is "
                            + (chain.head().number() - block.number()) + " old");
        }
        StateProof proof = StateProof.of(chain.reading(), chain.head().number(), block.number(), address, slots);
        ObjectNode out = JSON.objectNode();
        out.put("address", address.toString());
        out.set("accountProof", nodes(proof.accountProof()));
        out.put("balance", Hex.number(proof.account().balance()));
        // As in geth, a missing account has zero hashes.
        boolean isThere = !proof.account().isEmpty();
        out.put("codeHash", (isThere ? proof.account().codeHash() : Word.ZERO).toString());
        out.put("nonce", Hex.number(proof.account().nonce()));
        out.put("storageHash", (isThere ? proof.storageRoot() : Word.ZERO).toString());
        ArrayNode storage = out.putArray("storageProof");
        for (int i = 0; i < slots.size(); i++) {
            ObjectNode each = storage.addObject();
            each.put("key", names.get(i));
            each.put("value", Hex.number(proof.values().get(i)));
            each.set("proof", nodes(proof.storageProofs().get(i)));
        }
        return out;
    }

    private static ArrayNode nodes(List<Bytes> nodes) {
        ArrayNode list = JSON.arrayNode();
        nodes.forEach(node -> list.add(node.toString()));
        return list;
    }

    private static boolean hasTag(Arguments arguments, String tag) {
        return arguments
                .optional(1)
                .filter(block -> tag.equals(block.textValue()))
                .isPresent();
    }

    private CallRequest request(Arguments arguments) throws RpcException {
        return CallRequest.of(arguments, 0, backend.engine().chainId());
    }

    private Simulation simulation(ChainView chain, Arguments arguments) throws RpcException {
        Simulation simulation = hasTag(arguments, "pending")
                ? Simulation.ofNextBlock(backend, chain)
                : new Simulation(backend.engine(), chain, chain.existing(arguments, 1));
        return simulation.with(arguments, 2);
    }

    /** Uses the next block even for {@code latest}, because the client is preparing a transaction. */
    private Simulation forSending(ChainView chain, Arguments arguments) throws RpcException {
        return !arguments.has(1) || hasTag(arguments, "latest")
                ? Simulation.ofNextBlock(backend, chain).with(arguments, 2)
                : simulation(chain, arguments);
    }

    private JsonNode call(ChainView chain, Arguments arguments) throws RpcException {
        CallRequest request = request(arguments);
        Simulation simulation = simulation(chain, arguments);
        TransactionResult result = simulation.run(request, simulation.gasFor(request), null);
        if (!result.isSuccess()) {
            throw Reverts.of(result);
        }
        return JSON.textNode(result.output().toString());
    }

    private JsonNode accessList(ChainView chain, Arguments arguments) throws RpcException {
        CallRequest request = request(arguments);
        Simulation simulation = forSending(chain, arguments);
        Set<Address> warm = simulation.warmAccounts(request);
        List<AccessListEntry> list = request.accessList();
        for (int round = 0; ; round++) {
            AccessedSlots slots = new AccessedSlots(warm);
            CallRequest with = request.with(list);
            TransactionResult result = simulation.run(with, simulation.gasFor(with), slots);
            List<AccessListEntry> touched = slots.list();
            if (touched.equals(list) || round == MAX_ACCESS_ROUNDS) {
                ObjectNode out = JSON.objectNode();
                out.set("accessList", Rendering.accessList(touched));
                if (!result.isSuccess()) {
                    out.put("error", "" + Reverts.of(result).getMessage());
                }
                return out.put("gasUsed", Hex.number(result.gasUsed()));
            }
            list = touched;
        }
    }
}
