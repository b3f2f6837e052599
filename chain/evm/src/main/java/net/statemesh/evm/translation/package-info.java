// SPDX-License-Identifier: Apache-2.0
/**
 * Translates the hot basic blocks of contracts to JVM bytecode.
 *
 * <p>Dispatch and stack traffic take most of the interpreter's time, and cheaper dispatch gave no gain. In generated
 * code, a word is four local variables or a constant. Each method covers a short stretch, because the JVM does not
 * compile methods above 8,000 bytes. Only hot code is translated ({@code TranslationRule}), on the caller's translator
 * thread, and no transaction waits for it.
 *
 * <p>Translation must not be observable. Each basic block checks gas and stack with the charges of the interpreter's
 * analysis, and returns to the interpreter unexecuted if that fails. Calls, creations and halts return to it too. Each
 * contract has a bytecode budget, so an attacker cannot craft one that is expensive to compile.
 */
@NullMarked
package net.statemesh.evm.translation;

import org.jspecify.annotations.NullMarked;
