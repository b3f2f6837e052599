// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.simulator;

/** A promise to the user of a volume was broken. */
final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1;

    Violation(String what) {
        super(what);
    }
}
