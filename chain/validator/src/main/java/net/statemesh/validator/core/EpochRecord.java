// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import net.statemesh.contracts.StakingCalls.ElectedValidator;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.lachesis.Validator;
import net.statemesh.lachesis.Validators;
import org.jspecify.annotations.Nullable;

/**
 * The state with which an epoch begins.
 *
 * @param anchor the hash of the last block before the epoch
 * @param anchorBlock the number of that block
 * @param start the execution progress at that block
 * @param protocolVersion see {@link Protocol}
 */
public record EpochRecord(
        int number,
        long startMillis,
        Word anchor,
        long anchorBlock,
        Progress start,
        List<ElectedValidator> validators,
        int protocolVersion) {
    private static final int VALIDATOR_BYTES = 2 * Integer.BYTES + Address.BYTES;

    public EpochRecord {
        validators = List.copyOf(validators);
    }

    /** An epoch of protocol version 1. */
    public EpochRecord(
            int number,
            long startMillis,
            Word anchor,
            long anchorBlock,
            Progress start,
            List<ElectedValidator> validators) {
        this(number, startMillis, anchor, anchorBlock, start, validators, Protocol.V1);
    }

    EpochRecord with(List<ElectedValidator> otherValidators, int otherVersion) {
        return new EpochRecord(number, startMillis, anchor, anchorBlock, start, otherValidators, otherVersion);
    }

    EpochRecord upgraded() {
        return with(validators, protocolVersion + 1);
    }

    /** Whether these validators have more than two thirds of the weight. */
    boolean isQuorum(Collection<Long> ids) {
        return weightOf(ids) >= weights().quorum();
    }

    /** Their share of the weight, rounded down. */
    int percentOf(Collection<Long> ids) {
        return (int) (100 * weightOf(ids) / weights().totalWeight());
    }

    private long weightOf(Collection<Long> ids) {
        return validators.stream()
                .filter(each -> ids.contains(each.id()))
                .mapToLong(ElectedValidator::weight)
                .sum();
    }

    Validators weights() {
        return Validators.of(validators.stream()
                .map(each -> new Validator(each.id(), each.weight()))
                .toList());
    }

    @Nullable
    ElectedValidator validator(long id) {
        for (ElectedValidator each : validators) {
            if (each.id() == id) {
                return each;
            }
        }
        return null;
    }

    /** Returns the validator with this signer, or null. */
    @Nullable
    ElectedValidator signedBy(Address signer) {
        for (ElectedValidator each : validators) {
            if (each.signer().equals(signer)) {
                return each;
            }
        }
        return null;
    }

    byte[] encode() {
        ByteBuffer out = ByteBuffer.allocate(
                3 * Integer.BYTES + 2 * Long.BYTES + Word.BYTES + Progress.BYTES + VALIDATOR_BYTES * validators.size());
        out.putInt(number).putLong(startMillis).put(anchor.toBytes()).putLong(anchorBlock);
        start.write(out);
        out.putInt(validators.size());
        for (ElectedValidator each : validators) {
            out.putInt((int) each.id()).put(each.signer().toBytes()).putInt(each.weight());
        }
        return out.putInt(protocolVersion).array();
    }

    static EpochRecord decode(byte[] encoded) {
        ByteBuffer in = ByteBuffer.wrap(encoded);
        int number = in.getInt();
        long startMillis = in.getLong();
        Word anchor = Word.read(in);
        long anchorBlock = in.getLong();
        Progress start = Progress.read(in);
        List<ElectedValidator> validators = new ArrayList<>();
        for (int left = in.getInt(); left > 0; left--) {
            long id = Integer.toUnsignedLong(in.getInt());
            byte[] signer = new byte[Address.BYTES];
            in.get(signer);
            validators.add(new ElectedValidator(id, Address.read(signer, 0), in.getInt()));
        }
        int version = in.hasRemaining() ? in.getInt() : Protocol.V1;
        return new EpochRecord(number, startMillis, anchor, anchorBlock, start, validators, version);
    }
}
