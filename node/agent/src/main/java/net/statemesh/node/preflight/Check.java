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

    /** The outcome of a check. No outcome prevents the agent from starting. */
    public enum Verdict {
        OK,
        /** The machine is below the node minimum, so a zone may not elect it. */
        BELOW_MINIMUM,
        /** A prerequisite for running containers is missing. */
        MISSING
    }
}
