// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload;

/** The content of a workload's Event. */
public record Note(boolean warning, String reason, String message) {
    public static Note normal(String reason, String message) {
        return new Note(false, reason, message);
    }

    public static Note warning(String reason, String message) {
        return new Note(true, reason, message);
    }
}
