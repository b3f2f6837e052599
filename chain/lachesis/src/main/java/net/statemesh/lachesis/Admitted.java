// SPDX-License-Identifier: Apache-2.0
package net.statemesh.lachesis;

/** The result of {@link Epoch#admit}. */
sealed interface Admitted {
    /**
     * The event was added under this number. It is a root of the frames after {@code selfParentFrame} up to
     * {@code frame}.
     */
    record Member(int event, int selfParentFrame, int frame) implements Admitted {
        boolean root() {
            return frame != selfParentFrame;
        }
    }

    record Invalid(Rejected reason) implements Admitted {}
}
