// SPDX-License-Identifier: Apache-2.0
/**
 * The benchmarks behind {@code ./build bench}. Each prints one line per result, in the form {@code name value unit}.
 *
 * <p>Start with {@code Main}, which lists them. The recorded results are in docs/figures.md.
 */
@NullMarked
package net.statemesh.bench;

import org.jspecify.annotations.NullMarked;
