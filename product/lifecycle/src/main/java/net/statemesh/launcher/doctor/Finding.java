// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.doctor;

import net.statemesh.cli.health.Check;

/**
 * One thing that was looked at.
 *
 * @param repair what to do; empty when there is nothing to repair
 */
public record Finding(String subject, Verdict verdict, String detail, String repair) {
    /** How bad it is. */
    public enum Verdict {
        GOOD,
        /** Works, but not as well as it could. */
        WARNING,
        /** Keeps a zone from working. */
        BAD
    }

    static Finding of(Check check) {
        String where = check.title().substring(check.name().length()).strip();
        return new Finding(
                check.name(),
                check.passes() ? Verdict.GOOD : check.fails() ? Verdict.BAD : Verdict.WARNING,
                (where.isEmpty() ? "" : where + ": ") + check.cause(),
                check.remedy());
    }

    static Finding good(String subject, String detail) {
        return new Finding(subject, Verdict.GOOD, detail, "");
    }

    static Finding warning(String subject, String detail, String repair) {
        return new Finding(subject, Verdict.WARNING, detail, repair);
    }

    static Finding bad(String subject, String detail, String repair) {
        return new Finding(subject, Verdict.BAD, detail, repair);
    }
}
