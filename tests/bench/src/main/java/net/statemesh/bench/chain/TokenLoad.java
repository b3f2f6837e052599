// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.chain;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import net.statemesh.bench.evm.EvmBenchmark;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.rlp.RlpWriter;
import net.statemesh.evm.transaction.TransactionDraft;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.validator.genesis.DevNetwork;

/** An ERC-20 token whose holders pay each other. */
final class TokenLoad {
    private static final long GAS = 80_000;
    private static final Word MAX_FEE = Word.of(100_000_000_000L);
    private static final int SELECTOR_BYTES = 4;

    private final List<SigningKey> holders;
    private final long[] nonces;
    private final Address token;

    TokenLoad(int holderCount) {
        holders = IntStream.rangeClosed(1, holderCount)
                .mapToObj(i -> SigningKey.of(Word.of(1_000_000L + i)))
                .toList();
        nonces = new long[holderCount];
        token = Address.of(Keccak256.hash(new RlpWriter()
                .text(holders.getFirst().address().toBytes())
                .number(0)
                .toList()));
    }

    List<Address> accounts() {
        return holders.stream().map(SigningKey::address).toList();
    }

    /** Deploys the token and gives everybody some of it. */
    List<Bytes> setUp() throws IOException {
        List<Bytes> all = new ArrayList<>();
        try (InputStream in = EvmBenchmark.class.getResourceAsStream("Erc20.hex")) {
            if (in == null) {
                throw new IOException("no bytecode of Erc20: run tests/bench/src/main/solidity/compile");
            }
            String code = new String(in.readAllBytes(), StandardCharsets.US_ASCII).strip();
            String digits = code.startsWith("0x") ? code.substring(2) : code;
            // copies what follows into memory and returns it as the contract's code
            String deployer = "61%04x80600c6000396000f3".formatted(digits.length() / 2);
            all.add(signed(0, Optional.empty(), Bytes.ofHex(deployer + digits), 3_000_000));
        }
        for (SigningKey holder : holders) {
            all.add(signed(
                    0,
                    Optional.of(token),
                    data("mint(address,uint256)", holder.address().toWord(), Word.of(1L << 50)),
                    200_000));
        }
        return all;
    }

    int holderCount() {
        return holders.size();
    }

    /** The next payment of this holder. */
    Bytes payment(int holder) {
        int other = (int) ((holder + 1 + nonces[holder]) % holders.size());
        Address to = holders.get(other).address();
        return signed(holder, Optional.of(token), data("transfer(address,uint256)", to.toWord(), Word.ONE), GAS);
    }

    /** Reuses the nonce of this holder's last payment, which was never sent. */
    void takeBack(int holder) {
        nonces[holder]--;
    }

    private Bytes signed(int holder, Optional<Address> to, Bytes data, long gas) {
        return new TransactionDraft(DevNetwork.CHAIN_ID, nonces[holder]++, Word.ZERO, MAX_FEE, gas, to, Word.ZERO, data)
                .sign(holders.get(holder));
    }

    private static Bytes data(String signature, Word... arguments) {
        byte[] selector =
                Keccak256.hash(signature.getBytes(StandardCharsets.US_ASCII)).toBytes();
        ByteBuffer out = ByteBuffer.allocate(SELECTOR_BYTES + arguments.length * Word.BYTES);
        out.put(selector, 0, SELECTOR_BYTES);
        for (Word argument : arguments) {
            out.put(argument.toBytes());
        }
        return Bytes.wrap(out.array());
    }
}
