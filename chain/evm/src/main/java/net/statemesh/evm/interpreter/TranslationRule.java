// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.interpreter;

/**
 * The thresholds for translating code. The required gas grows with code size, so an attacker cannot trigger large
 * translations cheaply.
 *
 * @param gasPerByte interpreted gas required per byte of code
 * @param blockRuns interpreted runs required per basic block
 */
public record TranslationRule(long gasPerByte, int blockRuns) {
    public static final TranslationRule WHEN_HOT = new TranslationRule(2_000, 16);
    /** Submits code for translation as soon as it is cached, for tests. */
    public static final TranslationRule AT_ONCE = new TranslationRule(0, 0);
}
