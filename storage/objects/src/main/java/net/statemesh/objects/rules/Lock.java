// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.rules;

import net.statemesh.objects.protocol.Dates;
import net.statemesh.objects.protocol.S3Error;

/**
 * The retention and legal hold of one version.
 *
 * @param mode {@link #GOVERNANCE}, {@link #COMPLIANCE}, or empty if the version has no retention.
 * @param legalHold {@code ON}, {@code OFF}, or empty if it was never set.
 */
public record Lock(String mode, long untilMillis, String legalHold) {
    public static final String GOVERNANCE = "GOVERNANCE";
    public static final String COMPLIANCE = "COMPLIANCE";
    public static final Lock NONE = new Lock("", 0, "");

    public boolean forbidsDeletion(long nowMillis, boolean bypassesGovernance) {
        return legalHold.equals("ON") || isRetained(nowMillis, bypassesGovernance);
    }

    /** A retention in force can only be extended in the same mode, unless governance is bypassed. */
    public Lock withRetention(String newMode, long newUntilMillis, long nowMillis, boolean bypassesGovernance) {
        if (!newMode.isEmpty() && newUntilMillis <= nowMillis) {
            throw S3Error.INVALID_ARGUMENT.with(
                    "The retention ends at " + Dates.iso(newUntilMillis) + ", but must end in the future.");
        }
        if (isRetained(nowMillis, bypassesGovernance) && (!newMode.equals(mode) || newUntilMillis < untilMillis)) {
            throw S3Error.ACCESS_DENIED.with("The version is under " + mode + " retention until "
                    + Dates.iso(untilMillis) + ", which can only be extended.");
        }
        return new Lock(newMode, newUntilMillis, legalHold);
    }

    public Lock withLegalHold(String status) {
        return new Lock(mode, untilMillis, status);
    }

    private boolean isRetained(long nowMillis, boolean bypassesGovernance) {
        return untilMillis > nowMillis && !(bypassesGovernance && mode.equals(GOVERNANCE));
    }
}
