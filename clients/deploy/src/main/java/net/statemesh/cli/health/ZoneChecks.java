// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.health;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Judges the master's Lease, the volumes and the zone's backups. Pure. */
public final class ZoneChecks {
    private static final Duration MAX_LEASE_AGE = Duration.ofSeconds(30);
    private static final Duration MAX_PENDING = Duration.ofMinutes(2);
    private static final Duration MAX_BACKUP_DELAY = Duration.ofHours(1);
    private static final Duration MAX_BACKUP_SILENCE = Duration.ofMinutes(3);
    private static final int MAX_VOLUMES = 100;

    private ZoneChecks() {}

    static Check leader(List<JsonNode> leases, Instant now) {
        boolean leads = leases.stream()
                .anyMatch(lease -> lease.at("/metadata/name").asText().equals("statemesh-master")
                        && isWithin(lease.at("/spec/renewTime"), MAX_LEASE_AGE, now));
        return leads
                ? Check.passing("leader", "", "A master leads the zone.")
                : Check.failing(
                        "leader",
                        "",
                        "No master renews its Lease, so nothing is deployed or replaced.",
                        "Read the master's log, and check this machine's clock.");
    }

    static List<Check> volumes(List<JsonNode> volumes, Instant now) {
        List<Check> checks = volumes.stream()
                .flatMap(volume -> volume(volume, now).stream())
                .sorted(Comparator.comparing(Check::verdict).reversed())
                .limit(MAX_VOLUMES)
                .toList();
        return checks.isEmpty() ? List.of(Check.passing("volume", "", "No volume lacks replicas.")) : checks;
    }

    /** A pending volume only warns, because any customer can request one that does not fit. */
    private static Optional<Check> volume(JsonNode volume, Instant now) {
        String phase = volume.at("/status/phase").asText("Pending");
        if (Set.of("Healthy", "Filling", "Deleted").contains(phase)
                || (phase.equals("Pending") && isWithin(volume.at("/metadata/creationTimestamp"), MAX_PENDING, now))) {
            return Optional.empty();
        }
        String project = volume.at("/metadata/namespace").asText();
        String name =
                volume.at("/status/claim").asText(volume.at("/metadata/name").asText());
        String message = volume.at("/status/message").asText();
        return Optional.of(Check.failing(
                        "volume",
                        project + "/" + name,
                        "It is " + phase + (message.isEmpty() ? "" : ": " + message) + ".",
                        "Run 'statemesh volumes info " + name + " --project " + project + "'.")
                .toleratedIf(!phase.equals("Unavailable")));
    }

    /** Judges the data of the ConfigMap {@code zone-backup}. */
    public static Check backup(JsonNode status, Instant now) {
        if (status.isEmpty()) {
            return Check.warning(
                    "backup",
                    "",
                    "No backups of the zone are scheduled.",
                    "Run 'statemesh zone backup s3://BUCKET/FOLDER --schedule @daily'.");
        }
        String remedy = "Run 'statemesh zone backup --status' on a control machine.";
        if (status.has("error")) {
            return Check.failing("backup", "", status.get("error").asText(), remedy);
        }
        if (!isWithin(status.path("nextDue"), MAX_BACKUP_DELAY, now)
                && !isWithin(status.path("heartbeat"), MAX_BACKUP_SILENCE, now)) {
            return Check.failing("backup", "", "A scheduled backup is overdue.", remedy);
        }
        if (status.has("warning") || !status.has("lastSuccess")) {
            return Check.warning(
                    "backup", "", status.path("warning").asText("The first backup has not finished yet."), remedy);
        }
        return Check.passing(
                "backup",
                "",
                "The last backup succeeded at " + status.get("lastSuccess").asText() + ".");
    }

    /** @param rotation the data of the ConfigMap {@code key-rotation} */
    static Optional<Check> rotation(JsonNode rotation) {
        return rotation.isEmpty()
                ? Optional.empty()
                : Optional.of(Check.warning(
                        "rotation",
                        "",
                        "A rotation of the zone's keys is in the phase "
                                + rotation.path("phase").asText() + ", and the old keys may still be accepted.",
                        "Run 'statemesh zone rotate status' on a control machine."));
    }

    /** Returns false for a missing time. */
    static boolean isWithin(JsonNode time, Duration age, Instant now) {
        try {
            return Instant.parse(time.asText()).plus(age).isAfter(now);
        } catch (DateTimeException _) {
            return false;
        }
    }
}
