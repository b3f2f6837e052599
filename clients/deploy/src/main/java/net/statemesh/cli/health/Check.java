// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.health;

/**
 * The result of one health check.
 *
 * @param subject a component, machine, node or volume; empty for the whole zone or machine
 * @param machine where it was observed; empty for results from the API
 */
public record Check(String name, String subject, String machine, Verdict verdict, String cause, String remedy) {
    private static final int MAX_CHARS = 600;

    /** A failing check makes {@code status} exit with code 2. */
    public enum Verdict {
        PASSING,
        WARNING,
        FAILING;

        /** Returns the value of the metric. */
        public int value() {
            return switch (this) {
                case PASSING -> 0;
                case WARNING -> 1;
                case FAILING -> 2;
            };
        }
    }

    /** Causes quote nodes, which could otherwise send escape sequences to the administrator's terminal. */
    public Check {
        cause = cause.substring(0, Math.min(cause.length(), MAX_CHARS)).replaceAll("\\p{C}", " ");
    }

    public static Check passing(String name, String subject, String result) {
        return new Check(name, subject, "", Verdict.PASSING, result, "");
    }

    public static Check warning(String name, String subject, String cause, String remedy) {
        return new Check(name, subject, "", Verdict.WARNING, cause, remedy);
    }

    public static Check failing(String name, String subject, String cause, String remedy) {
        return new Check(name, subject, "", Verdict.FAILING, cause, remedy);
    }

    public Check on(String observer) {
        return new Check(name, subject, observer, verdict, cause, remedy);
    }

    /** Turns a failure into a warning if {@code isTolerable}. */
    public Check toleratedIf(boolean isTolerable) {
        return isTolerable && fails() ? new Check(name, subject, machine, Verdict.WARNING, cause, remedy) : this;
    }

    public boolean fails() {
        return verdict == Verdict.FAILING;
    }

    public boolean passes() {
        return verdict == Verdict.PASSING;
    }

    /** Identifies the check within a report, as in "component etcd on control-1". */
    public String title() {
        return name + (subject.isEmpty() ? "" : " " + subject) + (machine.isEmpty() ? "" : " on " + machine);
    }

    public String line() {
        return (title() + ": " + cause + " " + remedy).strip();
    }
}
