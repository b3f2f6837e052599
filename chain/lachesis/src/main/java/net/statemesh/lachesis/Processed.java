// SPDX-License-Identifier: Apache-2.0
package net.statemesh.lachesis;

/** The result of {@link Lachesis#process}. */
public sealed interface Processed permits Accepted, Rejected, Halted {}
