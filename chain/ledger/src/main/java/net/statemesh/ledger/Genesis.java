// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.rlp.RlpWriter;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.SystemCall;

/**
 * The initial state of a chain. It determines block 0, whose hash identifies the chain.
 *
 * @param baseFee in wei per gas
 * @param difficulty 0, except for imported chains
 * @param calls system calls that initialize the system contracts
 */
public record Genesis(
        long chainId,
        long timestampSeconds,
        long gasLimit,
        Word baseFee,
        Bytes extraData,
        long difficulty,
        Map<Address, Allocation> accounts,
        List<SystemCall> calls) {
    public Genesis {
        accounts = Map.copyOf(accounts);
        calls = List.copyOf(calls);
    }

    /** Returns a hash that identifies this genesis without building its block. */
    Word fingerprint() {
        RlpWriter out = new RlpWriter();
        out.number(chainId).number(timestampSeconds).number(gasLimit).number(baseFee);
        out.text(extraData.shared()).number(difficulty);
        new TreeMap<>(accounts).forEach((address, allocation) -> {
            out.text(address.toBytes()).number(allocation.nonce).number(allocation.balance);
            out.text(allocation.code.shared());
            new TreeMap<>(allocation.storage)
                    .forEach((slot, value) -> out.number(slot).number(value));
        });
        calls.forEach(call -> out.text(call.to().toBytes())
                .number(call.minted())
                .text(call.input().shared()));
        return Keccak256.hash(out.toList());
    }

    /** An account that exists at genesis. */
    public record Allocation(long nonce, Word balance, Bytes code, Map<Word, Word> storage) {
        public Allocation {
            storage = Map.copyOf(storage);
        }

        public static Allocation balance(Word wei) {
            return new Allocation(0, wei, Bytes.EMPTY, Map.of());
        }

        public static Allocation contract(Word wei, Bytes code) {
            return new Allocation(1, wei, code, Map.of());
        }
    }
}
