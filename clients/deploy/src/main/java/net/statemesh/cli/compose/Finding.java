// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

/**
 * An error in a compose file, or a setting that the translation does not preserve.
 *
 * @param stops true if it blocks the deploy, whose result would differ from what the file means; false for a note
 * @param next the remedy, or empty if none is needed
 */
public record Finding(boolean stops, Place place, String why, String next) {
    @Override
    public String toString() {
        return place + ": " + why + (next.isEmpty() ? "" : " → " + next);
    }
}
