// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.billing;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import net.statemesh.api.Quantities;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Autoscaling;
import net.statemesh.api.application.ComputeResources;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.Amounts;
import net.statemesh.api.price.Meter;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.Prices;
import net.statemesh.api.price.Reservation;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Statuses;
import net.statemesh.cli.client.ApiClient;
import org.jspecify.annotations.Nullable;

/**
 * Prices applications at the zone's cap, which no node can exceed. A deploy goes on without an estimate if that is
 * unavailable. Only the constructor makes requests.
 */
public final class CostEstimate {
    /** The most that the built-in storage classes keep. */
    private static final int VOLUME_REPLICAS = 3;

    private final Optional<Prices> cap;
    private final Optional<ProjectFunds> funds;
    private final Optional<String> unread;

    /** Reads the prices and the project's balance. Create it before the deploy changes anything. */
    public CostEstimate(ApiClient api, String project) {
        this(capOf(api), () -> ProjectFunds.read(api, project));
    }

    CostEstimate(Optional<Prices> cap, Supplier<Optional<ProjectFunds>> account) {
        Optional<ProjectFunds> found = Optional.empty();
        Optional<String> failure = Optional.empty();
        try {
            found = cap.flatMap(_ -> account.get());
        } catch (StateMeshException e) {
            failure = Optional.of(e.sentence());
        }
        this.cap = cap;
        this.funds = found;
        this.unread = failure;
    }

    /** Whether the project may have an account that could not be read. {@link #admit} then only warns. */
    public boolean failedToReadFunds() {
        return unread.isPresent();
    }

    /** Whether {@link #admit} has an account to check against. */
    public boolean knowsFunds() {
        return funds.isPresent();
    }

    /**
     * Checks a change before it is written. It always passes if it does not raise the cost, or if the project is
     * paused. An autoscaled application counts with its fewest replicas.
     *
     * @return a warning if the project's funds do not cover the change, or could not be read
     * @throws StateMeshException if its spend limit does not cover the change
     */
    public Optional<String> admit(List<ApplicationSpec> before, List<ApplicationSpec> after) {
        long replaced = total(before, Autoscaling::minReplicas);
        long added = total(after, Autoscaling::minReplicas);
        if (added <= replaced) {
            return Optional.empty();
        }
        return funds.flatMap(found -> found.admit(Math.max(0, found.micros("hourly") - replaced) + added))
                .or(() -> unread.map(why ->
                        "This change raises the cost, and was not checked against the project's funds and spend limit: "
                                + why));
    }

    /** Says how long the balance lasts once {@code after} has replaced {@code before}. */
    public Optional<String> balanceLine(List<ApplicationSpec> before, List<ApplicationSpec> after) {
        return funds.map(found -> balanceLine(
                found,
                Math.max(0, found.micros("hourly") - total(before, Autoscaling::maxReplicas))
                        + total(after, Autoscaling::maxReplicas)));
    }

    /** Like {@link #balanceLine}, but takes Applications, and omits the replicas that the spend limit holds back. */
    public Optional<String> admittedBalanceLine(List<JsonNode> before, List<JsonNode> after) {
        return funds.map(found -> {
            long others = Math.max(0, found.micros("hourly") - admittedTotal(before));
            long whole = others + total(after.stream().map(Statuses::spec).toList(), Autoscaling::maxReplicas);
            return balanceLine(found, found.limitCovers(whole) ? whole : others + admittedTotal(after));
        });
    }

    private long admittedTotal(List<JsonNode> applications) {
        return applications.stream()
                .map(application -> {
                    ApplicationSpec spec = Statuses.spec(application);
                    int wanted = ApplicationView.of(application).wantedReplicas();
                    int admitted = application.at("/status/admittedReplicas").asInt(wanted);
                    return admitted < wanted ? reservation(spec, admitted) : reservation(spec);
                })
                .mapToLong(cap.orElse(Prices.NONE)::hourlyMicros)
                .sum();
    }

    private static String balanceLine(ProjectFunds funds, long hourly) {
        return (funds.isSponsored()
                        ? "The zone pays the project's "
                        : "Balance: " + Amounts.format(funds.balanceMicros()) + ", which lasts " + funds.lasts(hourly)
                                + " at the project's ")
                + Amounts.format(hourly) + " per hour."
                + funds.walletLimitShortfall(hourly).map(" "::concat).orElseGet(() -> limitNote(funds, hourly));
    }

    private static String limitNote(ProjectFunds funds, long hourly) {
        long left = funds.limitLeft(funds.micros("limit"));
        return funds.account().hasNonNull("limitMicros") && left < funds.balanceMicros()
                ? " This month's spend limit leaves " + Amounts.format(left) + ", which lasts "
                        + Amounts.lasts(left, hourly) + "."
                : "";
    }

    /** The highest hourly cost without traffic, or null in a zone without billing. */
    public @Nullable Long hourlyMicros(ApplicationSpec spec) {
        return cap.map(prices -> prices.hourlyMicros(reservation(spec))).orElse(null);
    }

    /** The highest hourly cost of the parts at their present size, or null in a zone without billing. */
    public @Nullable Long hourlyMicros(List<StorePart> parts) {
        return cap.map(_ -> total(parts.stream().map(StorePart::spec).toList(), Autoscaling::maxReplicas))
                .orElse(null);
    }

    public Optional<String> line(StorePart part) {
        return cap.map(prices -> "Cost of the " + part.description() + ": "
                + Amounts.format(prices.hourlyMicros(reservation(part.spec()))) + " per hour.");
    }

    public Optional<String> line(ApplicationSpec spec) {
        return cap.map(prices -> "Cost: at most " + Amounts.format(prices.hourlyMicros(reservation(spec)))
                + " per hour, plus $" + prices.dollars(Meter.EGRESS) + " per GiB sent to clients." + limitHint(spec));
    }

    private static String limitHint(ApplicationSpec spec) {
        boolean isUnlimited = spec.containers().stream()
                .map(container -> Optional.ofNullable(container.resources())
                        .map(ComputeResources::limits)
                        .map(ComputeResources.Amounts::memory))
                .anyMatch(Optional::isEmpty);
        return isUnlimited
                ? " A container without a memory limit is charged for at least "
                        + Quantities.ofBytes(Reservation.DEFAULT_MEMORY_LIMIT_BYTES) + "."
                : "";
    }

    private static Reservation reservation(ApplicationSpec spec) {
        return reservation(spec, Autoscaling::maxReplicas);
    }

    private static Reservation reservation(ApplicationSpec spec, ToIntFunction<Autoscaling> autoscaled) {
        return reservation(
                spec, spec.autoscaling() == null ? spec.replicas() : autoscaled.applyAsInt(spec.autoscaling()));
    }

    private static Reservation reservation(ApplicationSpec spec, int replicas) {
        return spec.volumes().stream()
                .filter(volume -> volume.size() != null)
                .map(volume -> Reservation.ofStorage(Math.clamp(
                                Quantities.bytes(volume.size()), VolumeNames.MIN_BYTES, VolumeNames.MAX_BYTES))
                        .times(VOLUME_REPLICAS))
                .reduce(Reservation.perReplica(spec).times(spec.stopped() ? 0 : replicas), Reservation::plus);
    }

    private long total(List<ApplicationSpec> specs, ToIntFunction<Autoscaling> autoscaled) {
        return specs.stream()
                .map(spec -> reservation(spec, autoscaled))
                .mapToLong(cap.orElse(Prices.NONE)::hourlyMicros)
                .sum();
    }

    private static Optional<Prices> capOf(ApiClient api) {
        try {
            return ZonePrices.find(api).map(PriceList::cap);
        } catch (StateMeshException e) {
            return Optional.empty();
        }
    }
}
