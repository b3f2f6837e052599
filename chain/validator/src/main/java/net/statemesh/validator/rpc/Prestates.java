// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import net.statemesh.evm.interpreter.HaltReason;
import net.statemesh.evm.interpreter.Opcode;
import net.statemesh.evm.interpreter.Tracer;
import net.statemesh.evm.state.AccountState;
import net.statemesh.evm.state.Delegation;
import net.statemesh.evm.state.Journal;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import org.jspecify.annotations.Nullable;

/**
 * Implements the {@code prestateTracer}: the state that a transaction touches, before it and, with {@code diffMode},
 * after it. The block runs twice, because only a run reveals what is touched.
 */
final class Prestates {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private Prestates() {}

    /** Records the accounts and slots that a transaction touches. */
    private static final class Touched implements Tracer {
        final Map<Address, Set<Word>> slots = new TreeMap<>();

        Touched(Address... known) {
            for (Address each : known) {
                slots(each);
            }
        }

        private Set<Word> slots(Address address) {
            return slots.computeIfAbsent(address, absent -> new TreeSet<>());
        }

        @Override
        public boolean wantsSteps() {
            return true;
        }

        @Override
        public void step(Step step) {
            if (step.stackSize() == 0) {
                return;
            }
            switch (Opcode.name(step.opcode())) {
                case "SLOAD", "SSTORE" -> slots(step.address()).add(step.stackItem(0));
                case "BALANCE", "EXTCODESIZE", "EXTCODECOPY", "EXTCODEHASH" -> slots(Address.of(step.stackItem(0)));
                default -> {}
            }
        }

        @Override
        public void enter(Call call, long callerGas) {
            slots(call.to());
        }

        @Override
        public void exit(Bytes output, long gasUsed, @Nullable HaltReason halt) {
            // The result is not needed.
        }
    }

    /** Returns the traces in the format of {@code debug_traceBlock…}. */
    static ArrayNode of(BlockReplay replay, Address coinbase, JsonNode config, @Nullable Integer only)
            throws RpcException {
        boolean isDiff = config.path("tracerConfig").path("diffMode").asBoolean();
        Deque<Touched> touched = new ArrayDeque<>();
        replay.run(only, (transaction, execution) -> {
            Touched own = new Touched(transaction.sender(), coinbase);
            execution.run(own);
            for (Address address : List.copyOf(own.slots.keySet())) {
                Address delegate = Delegation.target(execution.journal.code(execution.journal.account(address)));
                if (delegate != null) {
                    own.slots(delegate);
                }
            }
            execution.authorities().forEach(own::slots);
            touched.add(own);
        });
        ArrayNode traces = JSON.arrayNode();
        replay.run(only, (transaction, execution) -> {
            Touched own = touched.remove();
            ObjectNode before = state(execution.journal, own);
            execution.run(null);
            ObjectNode trace =
                    traces.addObject().put("txHash", transaction.hash().toString());
            trace.set("result", isDiff ? difference(before, state(execution.journal, own)) : before);
        });
        return traces;
    }

    private static ObjectNode state(Journal journal, Touched touched) {
        ObjectNode out = JSON.objectNode();
        touched.slots.forEach((address, slots) -> {
            AccountState account = journal.account(address);
            if (account.isEmpty()) {
                return;
            }
            ObjectNode own = out.putObject(address.toString());
            own.put("balance", Hex.number(account.balance()));
            if (account.nonce() != 0) {
                own.put("nonce", account.nonce());
            }
            if (account.hasCode()) {
                own.put("code", journal.code(account).toString());
            }
            if (!slots.isEmpty()) {
                ObjectNode storage = own.putObject("storage");
                slots.forEach(slot -> storage.put(
                        slot.toString(), value(journal, account, slot).toString()));
            }
        });
        return out;
    }

    private static Word value(Journal journal, AccountState account, Word slot) {
        long[] words = new long[Word.LIMBS];
        slot.store(words, 0);
        journal.readSlot(account, journal.slot(account, words, 0), words, 0);
        return Word.load(words, 0);
    }

    /**
     * Lists the changed accounts: "pre" has all their fields, and "post" only the changed ones. Zero and unchanged
     * slots are omitted.
     */
    private static ObjectNode difference(ObjectNode before, ObjectNode after) {
        ObjectNode pre = JSON.objectNode();
        ObjectNode post = JSON.objectNode();
        Set<String> addresses = new TreeSet<>();
        before.fieldNames().forEachRemaining(addresses::add);
        after.fieldNames().forEachRemaining(addresses::add);
        for (String address : addresses) {
            JsonNode old = before.path(address);
            JsonNode fresh = after.path(address);
            if (old.equals(fresh)) {
                continue;
            }
            if (old.isObject()) {
                pre.set(address, without(old, fresh, true));
            }
            if (fresh.isObject()) {
                post.set(address, without(fresh, old, false));
            }
        }
        ObjectNode out = JSON.objectNode();
        out.set("pre", pre);
        return out.set("post", post);
    }

    private static ObjectNode without(JsonNode account, JsonNode other, boolean isWhole) {
        ObjectNode out = JSON.objectNode();
        account.properties().forEach(field -> {
            if (!field.getKey().equals("storage")
                    && (isWhole || !field.getValue().equals(other.get(field.getKey())))) {
                out.set(field.getKey(), field.getValue());
            }
        });
        ObjectNode storage = JSON.objectNode();
        account.path("storage").properties().forEach(slot -> {
            if (!slot.getValue().equals(other.path("storage").get(slot.getKey()))
                    && !slot.getValue().asText().equals(Word.ZERO.toString())) {
                storage.set(slot.getKey(), slot.getValue());
            }
        });
        if (!storage.isEmpty()) {
            out.set("storage", storage);
        }
        return out;
    }
}
