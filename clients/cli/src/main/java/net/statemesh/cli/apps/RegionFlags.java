// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import net.statemesh.api.Quantities;
import net.statemesh.api.price.Reservation;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Session;
import net.statemesh.cli.deploy.AppSettings;
import net.statemesh.cli.deploy.ApplicationResult;
import net.statemesh.cli.deploy.FailoverCheck;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.Format;
import net.statemesh.cli.regions.RegionChoice;
import net.statemesh.cli.regions.ZoneOption;
import net.statemesh.directory.Capacity;
import net.statemesh.directory.RegionErrors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Mixin: the zones that {@code deploy} uses. */
final class RegionFlags {
    /** The size that is assumed for a replica without {@code --cpu} or {@code --memory}. */
    private static final String USUAL_CPU = "100m";

    private static final String USUAL_MEMORY = "128Mi";

    @Mixin
    final ZoneOption zone = new ZoneOption();

    @Option(
            names = "--region",
            paramLabel = "REGION",
            description =
                    "Use the cheapest zone of this region in which the application fits, or the zones where it already runs.")
    private @Nullable String region;

    @Option(
            names = "--failover",
            negatable = true,
            description =
                    "With --region: run the replicas in each of two zones, under one regional host name. The application cannot use storage of a zone.")
    private @Nullable Boolean failover;

    /** Returns whether a region is named, and refuses flags that contradict each other. */
    boolean check(boolean hasManifests) {
        if (region == null && failover != null) {
            throw RegionErrors.error(
                    CliErrors.USAGE, "--failover and --no-failover require --region.", "statemesh regions list");
        }
        if (region != null && (zone.isGiven() || hasManifests)) {
            throw RegionErrors.error(
                    CliErrors.USAGE,
                    "--region cannot be combined with --zone or with manifests (-f).",
                    "use --zone alone");
        }
        return region != null;
    }

    /** Adds the check that {@code --failover} needs to complete settings. */
    AppSettings.Builder restrict(AppSettings.Builder settings) {
        return Boolean.TRUE.equals(failover) ? settings.edit(FailoverCheck.REQUESTED) : settings;
    }

    /**
     * Deploys to one zone after the other and stops at the first failure, without undoing earlier zones. {@link #check}
     * must have returned true.
     */
    void deploy(
            Session session,
            String project,
            String name,
            DeployFlags flags,
            DeployReport report,
            Function<Session, ApplicationResult> deployment) {
        Capacity.Size replica = new Capacity.Size(
                amount("--cpu", Objects.requireNonNullElse(flags.cpu, USUAL_CPU), Quantities::cpuMillis),
                amount("--memory", Objects.requireNonNullElse(flags.memory, USUAL_MEMORY), Quantities::bytes));
        Capacity.Size charged = flags.memory == null
                ? new Capacity.Size(replica.cpuMillis(), Reservation.DEFAULT_MEMORY_LIMIT_BYTES)
                : replica;
        boolean paired = Boolean.TRUE.equals(failover);
        RegionChoice choice = new RegionChoice(session, Objects.requireNonNull(region), project, name);
        List<String> zones =
                choice.choose(paired, replica, charged, Math.max(0, Objects.requireNonNullElse(flags.replicas, 1)));
        Optional<String> url = paired ? Optional.of(choice.regionalUrl(zones)) : Optional.empty();
        List<ApplicationResult> outcomes = new ArrayList<>();
        ArrayNode documents = JsonNodeFactory.instance.arrayNode();
        for (String each : zones) {
            session.console().progress("Zone " + each);
            outcomes.add(deployment.apply(choice.in(each)));
            documents.add(outcomes.getLast().document().put("zone", each).put("regionalUrl", url.orElse(null)));
        }
        if (failover != null && !report.dryRun()) {
            zones.forEach(each -> choice.setPartner(
                    each,
                    zones.stream()
                            .filter(other -> paired && !other.equals(each))
                            .findFirst()));
        }
        if (report.format().isDocument()) {
            session.console().result(Documents.text(documents, report.format()));
        } else if (url.isPresent() && report.format() != Format.NAME) {
            session.console().result(url.get());
        } else {
            report.print(outcomes);
        }
    }

    private static long amount(String flag, String text, ToLongFunction<Quantity> unit) {
        try {
            return unit.applyAsLong(new Quantity(text));
        } catch (IllegalArgumentException | ArithmeticException _) {
            throw RegionErrors.error(
                    CliErrors.USAGE,
                    flag + " '" + text + "' is not a quantity.",
                    "for example: --cpu 500m --memory 256Mi");
        }
    }
}
