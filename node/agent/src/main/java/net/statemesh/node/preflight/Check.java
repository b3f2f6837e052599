// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.preflight;

/**
 * The result of one preflight check.
 *
 * @param name for example {@code kernel}
 * @param found what the machine has
 * @param wanted what a node should have
 * @param next the remedy; empty if the check passed
 */
public record Check(String name, String found, String wanted, Verdict verdict, String next) {

    /** The outcome of a check. The agent itself runs no checks; commands decide whether to continue. */
    public enum Verdict {
        OK,
        /** The machine can run a node, but falls short of what is wanted. */
        BELOW_MINIMUM,
        /** A prerequisite of a node is missing. */
        MISSING
    }
}
