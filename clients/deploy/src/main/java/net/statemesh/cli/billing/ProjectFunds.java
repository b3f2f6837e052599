// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.billing;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.billing.Pause;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.Amounts;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.payments.contract.HourlyLimits;

/** A project's account as the billing API returns it, and what a change would mean for it. */
public record ProjectFunds(JsonNode account) {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final long HELD_PERIODS = 2;

    /**
     * Returns empty if the zone is not billed or the project does not exist. Throws if there may be an account that
     * cannot be read.
     */
    public static Optional<ProjectFunds> read(ApiClient api, String project) {
        try (BillingApi billing = BillingApi.require(api)) {
            return Optional.of(billing.get("/v1/projects/" + project, TIMEOUT))
                    .filter(account -> !account.path("deleted").asBoolean())
                    .map(ProjectFunds::new);
        } catch (StateMeshException e) {
            if (e.code().equals(BillingErrors.NOT_ENABLED) || e.code().equals(BillingErrors.NOT_FOUND)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    public long micros(String field) {
        return account.path(field + "Micros").asLong();
    }

    public boolean isSponsored() {
        return account.path("sponsored").asBoolean();
    }

    public long balanceMicros() {
        return micros("available") + micros("held") + micros("credit");
    }

    /** Says how long the balance lasts at this cost, while the wallet's other projects go on spending. */
    public String lasts(long hourlyMicros) {
        long others = withOtherProjects(0);
        long share = others == 0
                ? micros("available")
                : (long) ((double) micros("available") * hourlyMicros / (hourlyMicros + others));
        return Amounts.lasts(share + micros("held") + micros("credit"), hourlyMicros);
    }

    /** Returns a warning if the project runs now, but not with this monthly limit. */
    public Optional<String> pauseByLimit(long limitMicros) {
        return pause(micros("hourly"), limitLeft(limitMicros), "the spend limit leaves");
    }

    /** Returns a warning if the project runs now, but not from a wallet with this available balance. */
    public Optional<String> pauseByWallet(long availableMicros) {
        return pause(micros("hourly"), availableMicros + micros("credit"), "it will have");
    }

    /** Returns a warning if the project runs now, but not without its wallet. */
    public Optional<String> pauseByUnlinking() {
        return account.path("sponsorable").asBoolean()
                        || account.path("wallet").asText().isEmpty()
                ? Optional.empty()
                : pauseByWallet(0);
    }

    /**
     * Throws if the spend limit does not cover this cost for two billing periods. Returns a warning if the funds do
     * not, unless the zone pays. A paused project always passes.
     */
    Optional<String> admit(long hourlyMicros) {
        long required = requiredMicros(hourlyMicros);
        if (!isPaused() && !limitCovers(hourlyMicros)) {
            throw new StateMeshException(
                    BillingErrors.BEYOND_LIMIT,
                    "With this change, the project " + account.path("project").asText() + " would need "
                            + Amounts.format(required) + " for two billing periods, but its spend limit leaves "
                            + Amounts.format(limitLeft(micros("limit"))) + ".",
                    List.of("nothing was changed"),
                    List.of(
                            "request fewer resources or replicas",
                            "as an owner, raise the limit to at least " + Amounts.format(micros("month") + required)
                                    + ": statemesh bill limit AMOUNT"));
        }
        return isSponsored()
                ? Optional.empty()
                : pause(hourlyMicros, balanceMicros(), "it has").or(() -> walletLimitWarning(hourlyMicros));
    }

    /** Returns whether the wallet's hourly limit has paused the project, or soon may. */
    public boolean isNearWalletLimit() {
        boolean monthIsCovered = !account.hasNonNull("limitMicros") || limitLeft(micros("limit")) >= micros("required");
        return account.hasNonNull("walletLimitMicros")
                && (account.path("overWalletLimit").asBoolean()
                        || (account.path("state").asText().equals(Pause.SPEND_LIMIT.reason()) && monthIsCovered)
                        || HourlyLimits.isNearlyReached(micros("walletLimit"), micros("walletHourly")));
    }

    /** Says what the wallet's hourly limit must be, if it does not cover this cost and that of its other projects. */
    Optional<String> walletLimitShortfall(long hourlyMicros) {
        long total = withOtherProjects(hourlyMicros);
        return !account.hasNonNull("walletLimitMicros") || total <= micros("walletLimit")
                ? Optional.empty()
                : Optional.of("The wallet's hourly limit is " + Amounts.format(micros("walletLimit"))
                        + ", and the project runs only if it is at least " + Amounts.format(total) + ".");
    }

    private long withOtherProjects(long hourlyMicros) {
        return Math.max(0, micros("walletHourly") - micros("hourly")) + hourlyMicros;
    }

    private Optional<String> walletLimitWarning(long hourlyMicros) {
        long total = withOtherProjects(hourlyMicros);
        return !account.hasNonNull("walletLimitMicros") || !HourlyLimits.isNearlyReached(micros("walletLimit"), total)
                ? Optional.empty()
                : Optional.of(
                        "The wallet's projects will cost " + Amounts.format(total) + " per hour, and its limit is "
                                + Amounts.format(micros("walletLimit")) + ". "
                                + (total > micros("walletLimit") ? "This project will be paused. " : "")
                                + "The wallet's holder can raise the limit with 'statemesh wallet limit'.");
    }

    boolean limitCovers(long hourlyMicros) {
        return !account.hasNonNull("limitMicros") || limitLeft(micros("limit")) >= requiredMicros(hourlyMicros);
    }

    long limitLeft(long limitMicros) {
        return Math.max(0, limitMicros - micros("month"));
    }

    private Optional<String> pause(long hourlyMicros, long leftMicros, String source) {
        long required = requiredMicros(hourlyMicros);
        return isPaused() || leftMicros >= required
                ? Optional.empty()
                : Optional.of("The project " + account.path("project").asText() + " will be paused: it needs "
                        + Amounts.format(required) + ", but " + source + " " + Amounts.format(leftMicros) + ".");
    }

    private long requiredMicros(long hourlyMicros) {
        return Math.ceilDiv(
                hourlyMicros * HELD_PERIODS * account.path("periodSeconds").asLong(),
                Duration.ofHours(1).toSeconds());
    }

    private boolean isPaused() {
        return Stream.of(Pause.values())
                .anyMatch(pause -> pause.reason().equals(account.path("state").asText()));
    }
}
