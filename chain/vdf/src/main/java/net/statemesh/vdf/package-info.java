// SPDX-License-Identifier: Apache-2.0
/**
 * Wesolowski's verifiable delay function over class groups, which Time Towers use to prove elapsed time. Start with
 * {@code Evaluation} for proving and {@code Verifier} for verification; {@code docs/internals/vdf.md} specifies the
 * proof format.
 */
@NullMarked
package net.statemesh.vdf;

import org.jspecify.annotations.NullMarked;
