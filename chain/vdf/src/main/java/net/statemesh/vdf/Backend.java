// SPDX-License-Identifier: Apache-2.0
package net.statemesh.vdf;

/** The implementation of the arithmetic. All backends produce identical bytes. */
public enum Backend {
    /**
     * The prover's squarings and compositions run in C with libgmp.so.10. Rare cases, powers and verification use
     * {@link #HYBRID}.
     */
    NATIVE("native (C and libgmp)"),
    /**
     * Euclid's algorithm in Java; multiplication and division in libgmp.so.10 through the foreign function interface.
     */
    HYBRID("hybrid (Java and libgmp)"),
    JAVA("pure Java");

    private final String title;

    Backend(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }

    /** Describes the requirements for users. */
    public String needs() {
        return switch (this) {
            case NATIVE ->
                "libgmp.so.10, a build made with clang, x86-64 with BMI2 and a temporary folder that is not mounted noexec";
            case HYBRID -> "libgmp.so.10";
            case JAVA -> "nothing";
        };
    }

    /** Returns whether this machine meets the requirements, including native access. */
    public boolean isAvailable() {
        return switch (this) {
            case NATIVE -> GmpLibrary.isUsable() && FormsLibrary.isUsable();
            case HYBRID -> GmpLibrary.isUsable();
            case JAVA -> true;
        };
    }

    public static Backend fastest() {
        return NATIVE.isAvailable() ? NATIVE : fastestForVerifying();
    }

    /** Avoids loading the C library, which verification does not use. */
    static Backend fastestForVerifying() {
        return HYBRID.isAvailable() ? HYBRID : JAVA;
    }

    LimbArithmetic arithmetic(int capacityLimbs) {
        if (!isAvailable()) {
            throw new UnsupportedOperationException(
                    "the back end " + this + " needs " + needs() + "; JAVA runs everywhere");
        }
        return switch (this) {
            case NATIVE, HYBRID -> new GmpLimbs();
            case JAVA -> new JavaLimbs(capacityLimbs);
        };
    }
}
