// SPDX-License-Identifier: Apache-2.0
package net.statemesh.csi;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import java.util.Optional;
import net.statemesh.csi.v1.Csi;

/** The optional {@code volume_condition} of a NodeGetVolumeStats response, with the field numbers of the CSI specification. */
public final class VolumeCondition {
    /** The node capability that announces it. */
    public static final int CAPABILITY = 4;

    private static final int IN_RESPONSE = 2;
    private static final int ABNORMAL = 1;
    private static final int MESSAGE = 2;

    private VolumeCondition() {}

    public static Csi.VolumeStats add(Csi.VolumeStats.Builder stats, boolean isAbnormal, String message) {
        UnknownFieldSet condition = UnknownFieldSet.newBuilder()
                .mergeVarintField(ABNORMAL, isAbnormal ? 1 : 0)
                .mergeLengthDelimitedField(MESSAGE, ByteString.copyFromUtf8(message))
                .build();
        return stats.mergeUnknownFields(UnknownFieldSet.newBuilder()
                        .mergeLengthDelimitedField(IN_RESPONSE, condition.toByteString())
                        .build())
                .build();
    }

    /** The message of an abnormal condition; empty if the condition is normal, absent or malformed. */
    public static Optional<String> failure(Csi.VolumeStats stats) {
        try {
            UnknownFieldSet condition = UnknownFieldSet.parseFrom(bytes(stats.getUnknownFields(), IN_RESPONSE));
            return condition.getField(ABNORMAL).getVarintList().contains(1L)
                    ? Optional.of(bytes(condition, MESSAGE).toStringUtf8())
                    : Optional.empty();
        } catch (InvalidProtocolBufferException _) {
            return Optional.empty();
        }
    }

    private static ByteString bytes(UnknownFieldSet fields, int number) {
        return ByteString.copyFrom(fields.getField(number).getLengthDelimitedList());
    }
}
