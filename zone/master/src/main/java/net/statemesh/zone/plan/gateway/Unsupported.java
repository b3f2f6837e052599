// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.gateway;

/** A setting that cannot be applied, with the reason that the Gateway API defines for its condition. */
final class Unsupported extends IllegalArgumentException {
    static final String VALUE = "UnsupportedValue";

    private static final long serialVersionUID = 1;

    private final String reason;

    Unsupported(String reason, String message) {
        super(message);
        this.reason = reason;
    }

    Finding asFinding(String type) {
        return new Finding(type, false, reason, String.valueOf(getMessage()));
    }
}
