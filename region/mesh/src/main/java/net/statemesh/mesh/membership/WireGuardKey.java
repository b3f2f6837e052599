// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.membership;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;

/** A public X25519 key, as {@code wg} prints it. */
public record WireGuardKey(@JsonValue String base64) {
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public WireGuardKey {
        KeyText.check("the WireGuard key", base64);
    }

    @Override
    public String toString() {
        return base64;
    }
}
