// SPDX-License-Identifier: Apache-2.0
package net.statemesh.lachesis;

/** The result of {@link Lachesis#reopen}. */
public sealed interface Reopened {
    record Open(Lachesis lachesis) implements Reopened {}

    /** The bytes are not a state that {@link Lachesis#save} wrote. */
    record Damaged(String detail) implements Reopened {}
}
