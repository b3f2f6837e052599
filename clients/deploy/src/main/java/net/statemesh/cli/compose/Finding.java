// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

/**
 * Something in a compose file that is wrong, or not kept.
 *
 * @param stops whether a deploy would mean something else than the file says; otherwise it is a note
 * @param next what to do; empty where nothing has to be done
 */
public record Finding(boolean stops, Place place, String why, String next) {
    @Override
    public String toString() {
        return place + ": " + why + (next.isEmpty() ? "" : " → " + next);
    }
}
