// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

/** The phases of a key rotation. A control machine enters one only when all have confirmed the previous one. */
public enum RotationPhase {
    /** The machine has the new keys, and does not use them. */
    STAGED("Staged"),
    /** It accepts the old and the new keys. */
    TRUSTING("Trusting"),
    /** The new keys sign credentials. Servers keep their old certificates, so that old credentials still work. */
    ISSUING("Issuing"),
    /** It uses and accepts only the new keys. */
    RETIRING("Retiring"),
    /** No machine accepts the old keys. */
    FINISHED("Finished");

    final String title;

    RotationPhase(String title) {
        this.title = title;
    }

    boolean isBefore(RotationPhase other) {
        return compareTo(other) < 0;
    }
}
