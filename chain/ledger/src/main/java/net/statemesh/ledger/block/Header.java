// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger.block;

import java.util.List;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.rlp.RlpException;
import net.statemesh.evm.rlp.RlpItem;
import net.statemesh.evm.rlp.RlpReader;
import net.statemesh.evm.rlp.RlpWriter;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/**
 * A block header in Ethereum's Cancun format. The uncles hash and the nonce are constant.
 *
 * @param difficulty 0, except in block 0 of some imported chains
 * @param extraData on a StateMesh chain, the atropos if a decided frame produced the block
 * @param baseFee in wei per gas
 */
public record Header(
        Word parentHash,
        Address coinbase,
        Word stateRoot,
        Word transactionsRoot,
        Word receiptsRoot,
        Bytes logsBloom,
        long difficulty,
        long number,
        long gasLimit,
        long gasUsed,
        long timestampSeconds,
        Bytes extraData,
        Word prevRandao,
        Word baseFee,
        Word withdrawalsRoot,
        long blobGasUsed,
        long excessBlobGas,
        Word parentBeaconRoot) {
    /** The hash of an empty list. */
    public static final Word NO_UNCLES = Keccak256.hash(new RlpWriter().toList());

    private static final byte[] NONCE = new byte[8];
    private static final int FIELDS = 20;

    public byte[] encode() {
        return new RlpWriter(640)
                .text(parentHash.toBytes())
                .text(NO_UNCLES.toBytes())
                .text(coinbase.toBytes())
                .text(stateRoot.toBytes())
                .text(transactionsRoot.toBytes())
                .text(receiptsRoot.toBytes())
                .text(logsBloom.shared())
                .number(difficulty)
                .number(number)
                .number(gasLimit)
                .number(gasUsed)
                .number(timestampSeconds)
                .text(extraData.shared())
                .text(prevRandao.toBytes())
                .text(NONCE)
                .number(baseFee)
                .text(withdrawalsRoot.toBytes())
                .number(blobGasUsed)
                .number(excessBlobGas)
                .text(parentBeaconRoot.toBytes())
                .toList();
    }

    public Word hash() {
        return Keccak256.hash(encode());
    }

    public static Header decode(byte[] encoded) throws RlpException {
        if (!(RlpReader.decode(encoded) instanceof RlpItem.Sequence(List<RlpItem> items)) || items.size() != FIELDS) {
            throw new RlpException("a header has " + FIELDS + " fields");
        }
        Fields f = new Fields(items);
        return new Header(
                f.word(0),
                Address.of(f.word(2)),
                f.word(3),
                f.word(4),
                f.word(5),
                f.text(6),
                f.number(7),
                f.number(8),
                f.number(9),
                f.number(10),
                f.number(11),
                f.text(12),
                f.word(13),
                f.word(15),
                f.word(16),
                f.number(17),
                f.number(18),
                f.word(19));
    }

    private record Fields(List<RlpItem> items) {
        Bytes text(int index) throws RlpException {
            if (items.get(index) instanceof RlpItem.Text(Bytes value)) {
                return value;
            }
            throw new RlpException("field " + index + " of a header is a list");
        }

        Word word(int index) throws RlpException {
            Bytes text = text(index);
            if (text.size() > Word.BYTES) {
                throw new RlpException("field " + index + " of a header has " + text.size() + " bytes");
            }
            return Word.ofBytes(text.shared());
        }

        long number(int index) throws RlpException {
            Word word = word(index);
            if ((word.w1() | word.w2() | word.w3()) != 0) {
                throw new RlpException("field " + index + " of a header is " + word);
            }
            return word.w0();
        }
    }
}
