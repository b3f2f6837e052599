// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import net.statemesh.api.SystemNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.cron.Cron;
import net.statemesh.daemon.Backoff;

/**
 * The ConfigMap {@code statemesh-system/zone-backup}: when the next backup is due, which machine is taking it, and the last result.
 * Every change is a conditional write, so only one machine can claim a backup.
 */
public record BackupStatus(Map<String, String> data) {
    public static final String CONFIG_MAP = "zone-backup";
    public static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(30);

    private static final Duration CLAIM_TIMEOUT = Duration.ofMinutes(3);
    /** How long each machine waits for the one before it. */
    private static final Duration TURN = Duration.ofMinutes(2);

    private static final Backoff RETRIES = new Backoff(Duration.ofMinutes(1), Duration.ofHours(1));
    private static final int MAX_CONFLICTS = 5;
    private static final int MAX_VALUE_CHARACTERS = 2_000;

    public BackupStatus {
        data = Collections.unmodifiableMap(new TreeMap<>(data));
    }

    /** Returns empty if the zone has no schedule. */
    public static Optional<BackupStatus> read(KubernetesClient client) {
        return Optional.ofNullable(resource(client).get()).map(map -> new BackupStatus(map.getData()));
    }

    /** Applies a change atomically, and returns false if the zone has no schedule or the condition does not hold. */
    public static boolean update(
            KubernetesClient client, Predicate<BackupStatus> condition, UnaryOperator<BackupStatus> change) {
        for (int conflicts = 0; ; conflicts++) {
            ConfigMap map = resource(client).get();
            if (map == null || !condition.test(new BackupStatus(map.getData()))) {
                return false;
            }
            map.setData(change.apply(new BackupStatus(map.getData())).data());
            try {
                client.resource(map).update();
                return true;
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT || conflicts == MAX_CONFLICTS) {
                    throw e;
                }
            }
        }
    }

    /** Makes a backup due at once. One that is running with the earlier settings loses its claim. */
    public static void schedule(KubernetesClient client, String schedule, String url, Instant now) {
        UnaryOperator<BackupStatus> change = status ->
                status.idle().with("schedule", schedule).with("url", url).with("nextDue", now);
        if (!update(client, _ -> true, change)) {
            client.resource(new ConfigMapBuilder()
                            .withNewMetadata()
                            .withNamespace(SystemNames.NAMESPACE)
                            .withName(CONFIG_MAP)
                            .endMetadata()
                            .withData(change.apply(new BackupStatus(Map.of())).data())
                            .build())
                    .create();
        }
    }

    public static void delete(KubernetesClient client) {
        resource(client).delete();
    }

    private static Resource<ConfigMap> resource(KubernetesClient client) {
        return client.configMaps().inNamespace(SystemNames.NAMESPACE).withName(CONFIG_MAP);
    }

    /** Returns the next time of a schedule in UTC, or throws if it has none. */
    public static Instant next(String schedule, Instant now) {
        try {
            return Cron.parse(schedule)
                    .next(now, ZoneOffset.UTC)
                    .orElseThrow(() -> new IllegalArgumentException("it is never due"));
        } catch (IllegalArgumentException e) {
            throw new StateMeshException(
                    ClusterErrors.BAD_OPTION,
                    "--schedule is '" + schedule + "': " + e.getMessage() + ".",
                    "use a cron schedule in UTC, such as '0 2 * * *' or @daily");
        }
    }

    /**
     * Returns whether a machine should start a backup. A restore needs the address of the backup's machine, so the first one is
     * preferred. After a failure, the next one is.
     */
    public boolean isTurnOf(String machine, List<ControlMember> members, Instant now) {
        List<String> names = members.stream().map(ControlMember::name).toList();
        Optional<Instant> retry = time("heartbeat")
                .map(last -> last.plus(CLAIM_TIMEOUT))
                .or(() -> time("lastFailure")
                        .filter(_ -> failures() > 0)
                        .map(last -> last.plus(RETRIES.after(failures()))));
        int first = retry.isPresent() ? names.indexOf(text("machine")) + 1 : 0;
        return names.contains(machine)
                && !now.isBefore(retry.orElseGet(this::nextDue)
                        .plus(TURN.multipliedBy(Math.floorMod(names.indexOf(machine) - first, names.size()))));
    }

    public boolean isRunning(Instant now) {
        return time("heartbeat")
                .filter(last -> now.isBefore(last.plus(CLAIM_TIMEOUT)))
                .isPresent();
    }

    public boolean isClaimedBy(String machine) {
        return data.containsKey("heartbeat") && text("machine").equals(machine);
    }

    public BackupStatus claimedBy(String machine, Instant now) {
        return (data.containsKey("heartbeat") ? failed("it was interrupted.", now) : this)
                .with("machine", machine)
                .renewed(now);
    }

    public BackupStatus renewed(Instant now) {
        return with("heartbeat", now);
    }

    public BackupStatus succeeded(String backup, String warning, Instant now) {
        return resumed(now).with("lastSuccess", now).with("lastBackup", backup).with("warning", warning);
    }

    public BackupStatus failed(String cause, Instant now) {
        return idle().with("lastFailure", now)
                .with("failures", Integer.toString(failures() + 1))
                .with("error", "The backup on " + text("machine") + " failed: " + cause);
    }

    /** Waits for the schedule's next time. */
    public BackupStatus resumed(Instant now) {
        return idle().with("nextDue", next(text("schedule"), now));
    }

    /** Returns a value, which is empty if it is not set. */
    public String text(String key) {
        return data.getOrDefault(key, "");
    }

    private BackupStatus idle() {
        return with("heartbeat", "").with("error", "").with("failures", "");
    }

    private int failures() {
        return Integer.parseInt(data.getOrDefault("failures", "0"));
    }

    private Instant nextDue() {
        return time("nextDue").orElse(Instant.EPOCH);
    }

    private Optional<Instant> time(String key) {
        return Optional.ofNullable(data.get(key)).map(Instant::parse);
    }

    private BackupStatus with(String key, Instant time) {
        return with(key, time.truncatedTo(ChronoUnit.SECONDS).toString());
    }

    private BackupStatus with(String key, String value) {
        Map<String, String> next = new TreeMap<>(data);
        next.put(key, value.substring(0, Math.min(value.length(), MAX_VALUE_CHARACTERS)));
        next.remove(key, "");
        return new BackupStatus(next);
    }
}
