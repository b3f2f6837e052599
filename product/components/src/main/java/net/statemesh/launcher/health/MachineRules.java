// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.health;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import net.statemesh.billing.escrow.AccountingProgress;
import net.statemesh.cli.health.Check;
import net.statemesh.cluster.upstream.ControlVersions;

/** Judges what {@link Probes} has observed. Pure. */
final class MachineRules {
    static final String SUPPORT_REMEDY = "Run 'statemesh zone upgrade --binaries DIR' with the next minor version.";
    static final String CHAIN_REMEDY = "Run 'statemesh chain status', and start the validators that are down.";

    private static final Duration MAX_BLOCK_DELAY = Duration.ofSeconds(40);
    /** Usage arrives in windows of up to five minutes. */
    private static final Duration MAX_UNACCOUNTED = Duration.ofMinutes(15);

    private static final Duration MAX_UNSETTLED = Duration.ofMinutes(5);
    private static final Duration EARLIEST_WARNING = Duration.ofDays(90);
    private static final Duration EARLIEST_FAILURE = Duration.ofDays(3);

    private MachineRules() {}

    static Check chain(long block, Instant time, Duration idleInterval, Instant now) {
        return time.plus(idleInterval).plus(MAX_BLOCK_DELAY).isAfter(now)
                ? Check.passing("chain", "", "Blocks are produced. The latest is " + block + ".")
                : Check.failing(
                        "chain", "", "No block has followed block " + block + " of " + time + ".", CHAIN_REMEDY);
    }

    static List<Check> billing(AccountingProgress progress, String remedy) {
        boolean isLate = progress.unaccountedSeconds() > MAX_UNACCOUNTED.toSeconds();
        return List.of(
                !isLate && progress.closingProblem().isEmpty()
                        ? Check.passing("billing", "", "Periods are closed on time.")
                        : Check.failing(
                                        "billing",
                                        "",
                                        ("Periods are not being closed. " + progress.closingProblem()).strip(),
                                        remedy)
                                .toleratedIf(!isLate),
                progress.settlementProblem().isEmpty()
                        ? Check.passing("settlement", "", "Nothing keeps roots from settling.")
                        : Check.failing(
                                        "settlement",
                                        "",
                                        progress.settlementProblem(),
                                        "Run 'statemesh settlement status'.")
                                .toleratedIf(progress.unsettledSeconds() <= MAX_UNSETTLED.toSeconds()));
    }

    /** Certificates are renewed with a third of their lifetime left, so a fifth means that the renewal fails. */
    static Check certificate(String file, Instant from, Instant until, Instant now, String remedy) {
        if (now.isBefore(from)) {
            return Check.failing(
                    "certificates", "", file + " is not valid before " + from + ".", "Set this machine's clock.");
        }
        Duration lifetime = Duration.between(from, until);
        Duration left = Duration.between(now, until);
        String result = file + " is valid until " + until + ".";
        return left.compareTo(lifetime.dividedBy(5)) > 0 || left.compareTo(EARLIEST_WARNING) > 0
                ? Check.passing("certificates", "", result)
                : Check.failing("certificates", "", result, remedy)
                        .toleratedIf(
                                left.compareTo(lifetime.dividedBy(30)) > 0 || left.compareTo(EARLIEST_FAILURE) > 0);
    }

    static Check support(ControlVersions versions, Instant now) {
        List<String> ended = versions.pastEndOfLife(now);
        return ended.isEmpty()
                ? Check.passing("support", "", "No known end of life has passed for " + versions + ".")
                : Check.warning("support", "", String.join(" ", ended), SUPPORT_REMEDY);
    }

    /** Fails below the reserve, and warns below one and a half times as much. */
    static Check disk(Path folder, long freeBytes, long reserveBytes) {
        String result = String.format(
                Locale.ROOT,
                "%s has %.1f GiB free, and needs %.1f GiB.",
                folder,
                freeBytes / 0x1p30,
                reserveBytes / 0x1p30);
        return freeBytes >= reserveBytes + reserveBytes / 2
                ? Check.passing("disk", "", result)
                : Check.failing("disk", "", result, "Free some space, or enlarge the disk.")
                        .toleratedIf(freeBytes >= reserveBytes);
    }
}
