// SPDX-License-Identifier: Apache-2.0
package net.statemesh.lachesis;

/** The result of {@link Lachesis#build}. */
public sealed interface Built permits Claim, Rejected, Halted {}
