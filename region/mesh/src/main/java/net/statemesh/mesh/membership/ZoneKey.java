// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.membership;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/** The public half of a {@link SigningKey}. A member pins its zone's when it joins. */
public record ZoneKey(@JsonValue String base64) {
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public ZoneKey {
        KeyText.check("the zone key", base64);
    }

    public byte[] bytes() {
        return KeyText.decode(base64);
    }

    public boolean verifies(byte[] message, byte[] signature) {
        return signature.length == Ed25519.SIGNATURE_SIZE
                && Ed25519.verify(signature, 0, bytes(), 0, message, 0, message.length);
    }

    @Override
    public String toString() {
        return base64;
    }
}
