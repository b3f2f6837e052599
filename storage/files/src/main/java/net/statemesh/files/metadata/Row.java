// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.metadata;

import static java.util.Objects.requireNonNull;

import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.Cbor;
import org.jspecify.annotations.Nullable;

/** A record, or with a null value, its deletion. */
public record Row(Bytes key, @Nullable Bytes value) {
    public <T> T decode(Class<T> type) {
        return Cbor.decode(requireNonNull(value), type);
    }

    public int sizeBytes() {
        return key.length() + (value == null ? 0 : value.length());
    }
}
