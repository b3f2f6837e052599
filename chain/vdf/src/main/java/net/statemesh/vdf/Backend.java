// SPDX-License-Identifier: Apache-2.0
package net.statemesh.vdf;

/** Where the arithmetic runs. Every back end gives the same bytes. */
public enum Backend {
    /** The squarings and compositions of a prover in our own C over libgmp.so.10; rare cases, powers and verification as {@link #HYBRID}. */
    NATIVE("native (C and libgmp)"),
    /** Euclid's algorithm in Java; multiplication and division in libgmp.so.10 through the foreign function interface. */
    HYBRID("hybrid (Java and libgmp)"),
    /** Everything in Java. */
    JAVA("pure Java");

    private final String title;

    Backend(String title) {
        this.title = title;
    }

    /** For people. */
    public String title() {
        return title;
    }

    /** What a machine must have to run it, for people. */
    public String needs() {
        return switch (this) {
            case NATIVE ->
                "libgmp.so.10, a build made with clang, x86-64 with BMI2 and a temporary folder that allows programs";
            case HYBRID -> "libgmp.so.10";
            case JAVA -> "nothing";
        };
    }

    /** Whether this machine has what it {@link #needs}, and grants native access where that is used. */
    public boolean isAvailable() {
        return switch (this) {
            case NATIVE -> GmpLibrary.isUsable() && FormsLibrary.isUsable();
            case HYBRID -> GmpLibrary.isUsable();
            case JAVA -> true;
        };
    }

    /** The fastest that this machine can run. */
    public static Backend fastest() {
        return NATIVE.isAvailable() ? NATIVE : fastestForVerifying();
    }

    /** Verification has no use for our C, so that a process that only verifies need not load it. */
    static Backend fastestForVerifying() {
        return HYBRID.isAvailable() ? HYBRID : JAVA;
    }

    /** @throws UnsupportedOperationException when this machine cannot run this back end */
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
