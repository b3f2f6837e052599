// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.evm;

import java.util.HashMap;
import java.util.Map;
import net.statemesh.evm.state.Account;
import net.statemesh.evm.state.WorldState;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import org.jspecify.annotations.Nullable;

/** A small world state that is cheap to copy, so that each block can keep its own. */
record MemoryState(Map<Address, Account> accounts, Map<Slot, Word> slots, Map<Word, Bytes> codes)
        implements WorldState {
    record Slot(Address address, Word key) {}

    MemoryState copy() {
        return new MemoryState(new HashMap<>(accounts), new HashMap<>(slots), codes);
    }

    @Override
    public @Nullable Account account(Address address) {
        return accounts.get(address);
    }

    @Override
    public boolean hasStorage(Address address) {
        return slots.keySet().stream().anyMatch(slot -> slot.address().equals(address));
    }

    @Override
    public Word storage(Address address, Word slot) {
        return slots.getOrDefault(new Slot(address, slot), Word.ZERO);
    }

    @Override
    public Bytes code(Word codeHash) {
        return codes.getOrDefault(codeHash, Bytes.EMPTY);
    }

    @Override
    public void putAccount(Address address, Account account) {
        accounts.put(address, account);
    }

    @Override
    public void removeAccount(Address address) {
        accounts.remove(address);
    }

    @Override
    public void putStorage(Address address, Word slot, Word value) {
        slots.put(new Slot(address, slot), value);
    }

    @Override
    public void putCode(Word codeHash, Bytes code) {
        codes.put(codeHash, code);
    }
}
