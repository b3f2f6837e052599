// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A message of etcd's API. Two calls need only a few fields, so they are addressed by number, without generated classes. */
record EtcdMessage(UnknownFieldSet fields) {
    EtcdMessage() {
        this(UnknownFieldSet.getDefaultInstance());
    }

    static EtcdMessage parse(ByteString bytes) throws IOException {
        return new EtcdMessage(UnknownFieldSet.parseFrom(bytes));
    }

    EtcdMessage with(int field, int number) {
        return new EtcdMessage(
                fields.toBuilder().mergeVarintField(field, number).build());
    }

    /** Texts are in ISO 8859-1, which preserves every byte of a key. */
    EtcdMessage with(int field, String text) {
        return new EtcdMessage(fields.toBuilder()
                .mergeLengthDelimitedField(field, ByteString.copyFrom(text, StandardCharsets.ISO_8859_1))
                .build());
    }

    long number(int field) {
        return fields.getField(field).getVarintList().stream().findFirst().orElse(0L);
    }

    List<ByteString> all(int field) {
        return fields.getField(field).getLengthDelimitedList();
    }

    String text(int field) {
        return all(field).getFirst().toString(StandardCharsets.ISO_8859_1);
    }
}
