// SPDX-License-Identifier: Apache-2.0
package net.statemesh.anvil;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.interpreter.GasSchedule;
import net.statemesh.evm.rlp.RlpWriter;
import net.statemesh.evm.transaction.Authorization;
import net.statemesh.evm.transaction.Transaction;
import net.statemesh.evm.transaction.TransactionType;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/** A few accounts that delegate, delegate again and clear their delegations (EIP-7702), with valid and invalid authorizations. */
final class RandomAuthorizations {
    private static final Word ORDER = Word.ofHex("fffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141");

    private final Random random;
    private final List<SigningKey> keys;

    RandomAuthorizations(Random random, int accounts) {
        this.random = random;
        keys = Stream.generate(() -> SigningKey.of(Word.of(random.nextLong(1, Long.MAX_VALUE))))
                .limit(accounts)
                .toList();
    }

    List<Address> accounts() {
        return keys.stream().map(SigningKey::address).toList();
    }

    List<Authorization> next(List<Address> targets) {
        return Stream.generate(() -> one(targets))
                .limit(keys.isEmpty() ? 0 : random.nextInt(4))
                .toList();
    }

    private Authorization one(List<Address> targets) {
        Word chainId = Word.of(random.nextInt(4) == 0 ? random.nextInt(2) : Anvil.CHAIN_ID);
        // the small addresses are zero, which clears, and precompiles
        Address target = random.nextInt(5) == 0
                ? new Address(0, 0, random.nextInt(3))
                : targets.get(random.nextInt(targets.size()));
        long nonce = Math.max(0, random.nextInt(4) - 1);
        SigningKey.Signature signed = keys.get(random.nextInt(keys.size()))
                .sign(new Authorization(chainId, target, nonce, 0, Word.ZERO, Word.ZERO).signingHash());
        return switch (random.nextInt(16)) {
            case 0 ->
                new Authorization(chainId, target, nonce, 1 - signed.yParity(), signed.r(), ORDER.minus(signed.s()));
            case 1 -> new Authorization(chainId, target, nonce, 2 + signed.yParity(), signed.r(), signed.s());
            case 2 -> new Authorization(chainId, target, nonce, signed.yParity(), Word.ZERO, signed.s());
            default -> new Authorization(chainId, target, nonce, signed.yParity(), signed.r(), signed.s());
        };
    }

    /** Returns a signed transaction of type 4 with the fields of a legacy one. */
    static Bytes sign(Transaction legacy, List<Authorization> authorizations, SigningKey key) {
        RlpWriter list = new RlpWriter();
        authorizations.forEach(each -> each.encode(list));
        RlpWriter fields = new RlpWriter()
                .number(Anvil.CHAIN_ID)
                .number(legacy.nonce())
                .number(legacy.maxFeePerGas())
                .number(legacy.maxFeePerGas())
                .number(legacy.gasLimit() + GasSchedule.AUTHORIZATION * authorizations.size())
                .text(legacy.to().orElseThrow().toBytes())
                .number(legacy.value())
                .text(legacy.data().shared())
                .list(new RlpWriter())
                .list(list);
        SigningKey.Signature signed = key.sign(Keccak256.hash(TransactionType.SET_CODE.envelope(fields.toList())));
        return Bytes.wrap(TransactionType.SET_CODE.envelope(fields.number(signed.yParity())
                .number(signed.r())
                .number(signed.s())
                .toList()));
    }
}
