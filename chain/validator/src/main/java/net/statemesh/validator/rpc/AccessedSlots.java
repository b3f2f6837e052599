// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import net.statemesh.evm.interpreter.HaltReason;
import net.statemesh.evm.interpreter.Opcode;
import net.statemesh.evm.interpreter.Tracer;
import net.statemesh.evm.transaction.AccessListEntry;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import org.jspecify.annotations.Nullable;

/** Records the accounts and slots that a transaction touches, for its access list. */
final class AccessedSlots implements Tracer {
    private static final Set<String> BY_TOP =
            Set.of("EXTCODECOPY", "EXTCODEHASH", "EXTCODESIZE", "BALANCE", "SELFDESTRUCT");
    private static final Set<String> BY_SECOND = Set.of("DELEGATECALL", "CALL", "STATICCALL", "CALLCODE");

    /** Accounts that are warm anyway, and are listed only for their slots. */
    private final Set<Address> warm;

    private final Map<Address, TreeSet<Word>> slots = new TreeMap<>();

    AccessedSlots(Set<Address> warm) {
        this.warm = warm;
    }

    List<AccessListEntry> list() {
        List<AccessListEntry> list = new ArrayList<>();
        slots.forEach((address, own) -> list.add(new AccessListEntry(address, List.copyOf(own))));
        return list;
    }

    @Override
    public boolean wantsSteps() {
        return true;
    }

    @Override
    public void step(Step step) {
        String name = Opcode.name(step.opcode());
        if ((name.equals("SLOAD") || name.equals("SSTORE")) && step.stackSize() > 0) {
            slots.computeIfAbsent(step.address(), absent -> new TreeSet<>()).add(step.stackItem(0));
        } else if (BY_TOP.contains(name) && step.stackSize() > 0) {
            name(Address.of(step.stackItem(0)));
        } else if (BY_SECOND.contains(name) && step.stackSize() > 1) {
            name(Address.of(step.stackItem(1)));
        }
    }

    private void name(Address address) {
        if (!warm.contains(address)) {
            slots.computeIfAbsent(address, absent -> new TreeSet<>());
        }
    }

    @Override
    public void enter(Call call, long callerGas) {
        // step() has already recorded the callee.
    }

    @Override
    public void exit(Bytes output, long gasUsed, @Nullable HaltReason halt) {
        // The result does not affect the list.
    }
}
