// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.daemon.Daemon;
import net.statemesh.launcher.control.BackupStatus;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.ControlMember;
import net.statemesh.launcher.control.ControlMembers;
import net.statemesh.launcher.control.ControlPlane;
import net.statemesh.launcher.control.KeyRotation;
import net.statemesh.machine.Json;

/** Stores the settings of scheduled backups, and takes one with them. */
public record BackupSchedule(KubernetesClient administrator, Clock clock) {
    /** These settings give access to all keys of the zone, and the master can read the Secrets in its own namespace. */
    private static final String NAMESPACE = "kube-system";

    private static final String SECRET = "statemesh-zone-backup";
    private static final String KEY = "settings";
    private static final int MAX_KEPT = 1000;
    public static final int DEFAULT_KEEP = 14;

    /** The content of the Secret. {@code keep} counts verified backups. */
    public record Settings(String url, int keep, boolean images, BackupAccess access) {
        public Settings {
            if (keep < 1 || keep > MAX_KEPT) {
                throw new StateMeshException(
                        ClusterErrors.BAD_OPTION, "--keep is " + keep + ": it must be from 1 to " + MAX_KEPT + ".");
            }
        }
    }

    /** A cron schedule and its settings. */
    public record Plan(String cron, Settings settings) {
        /** Throws unless the schedule is valid and the bucket accepts the credentials. */
        public Plan checked(Instant now) {
            if (!settings.access().sessionToken().isEmpty()) {
                throw new StateMeshException(
                        ZoneBackupErrors.BUCKET,
                        "AWS_SESSION_TOKEN is set, so the access key will expire.",
                        "use a permanent access key for scheduled backups");
            }
            Instant _ = BackupStatus.next(cron, now);
            try (BackupBucket bucket = new BackupBucket(settings.url(), settings.access())) {
                bucket.check();
            }
            return this;
        }
    }

    /** Returns empty if the zone has no schedule. */
    public Optional<Plan> plan() throws IOException {
        return settings()
                .flatMap(settings ->
                        BackupStatus.read(administrator).map(status -> new Plan(status.text("schedule"), settings)));
    }

    /** Stores a plan that the caller has {@linkplain Plan#checked checked}. Its first backup is due at once. */
    public void set(Plan plan) {
        Settings settings = plan.settings();
        administrator
                .resource(new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace(NAMESPACE)
                        .withName(SECRET)
                        .endMetadata()
                        .addToData(KEY, Base64.getEncoder().encodeToString(Json.bytes(settings)))
                        .build())
                .forceConflicts()
                .serverSideApply();
        BackupStatus.schedule(administrator, plan.cron(), settings.url(), clock.instant());
    }

    public void remove() {
        BackupStatus.delete(administrator);
        administrator.secrets().inNamespace(NAMESPACE).withName(SECRET).delete();
    }

    public BackupStatus status() {
        return BackupStatus.read(administrator).orElseThrow(BackupSchedule::missing);
    }

    public Optional<Settings> settings() throws IOException {
        Secret secret =
                administrator.secrets().inNamespace(NAMESPACE).withName(SECRET).get();
        return secret == null
                ? Optional.empty()
                : Optional.of(Json.tolerant()
                        .readValue(Base64.getDecoder().decode(secret.getData().get(KEY)), Settings.class));
    }

    /**
     * Takes a backup, deletes old ones, and records the result. The caller holds the machine's lock.
     *
     * @return empty if another machine is taking one, or with {@code onlyIfDue}, if it is not this machine's turn
     */
    public Optional<ControlBackup.Uploaded> run(ControlPlane plane, ControlMachine machine, boolean onlyIfDue)
            throws IOException {
        String name = machine.name();
        List<ControlMember> members = ControlMembers.read(administrator);
        if (!BackupStatus.update(
                administrator,
                status -> onlyIfDue
                        ? status.isTurnOf(name, members, clock.instant())
                        : status.isClaimedBy(name) || !status.isRunning(clock.instant()),
                status -> status.claimedBy(name, clock.instant()))) {
            return Optional.empty();
        }
        try (Daemon _ = Daemon.start("backup-claim", Set.of(KubernetesClientException.class), () -> {
            renew(name);
            return BackupStatus.HEARTBEAT_INTERVAL;
        })) {
            return Optional.of(take(plane, machine));
        } catch (IOException | RuntimeException e) {
            String cause = e instanceof StateMeshException known
                    ? (known.sentence() + " " + String.join("; ", known.evidence())).strip()
                    : e.toString();
            whileClaimed(name, status -> status.failed(cause, clock.instant()));
            throw e;
        }
    }

    private ControlBackup.Uploaded take(ControlPlane plane, ControlMachine machine) throws IOException {
        if (KeyRotation.unfinishedIn(machine.folder()).isPresent()) {
            throw new StateMeshException(
                    ZoneBackupErrors.SCHEDULE,
                    "scheduled backups are suspended during a rotation, because the old keys can read their passphrase.",
                    "statemesh zone backup FILE",
                    "statemesh zone rotate finish");
        }
        Settings settings = settings().orElseThrow(BackupSchedule::missing);
        try (BackupBucket bucket = new BackupBucket(settings.url(), settings.access())) {
            ControlBackup.Uploaded backup = new ControlBackup(settings.access().passphrase(), plane)
                    .upload(machine, bucket, settings.images(), true);
            if (renew(machine.name())) {
                String warning = prune(bucket, backup.name(), settings.keep());
                whileClaimed(machine.name(), status -> status.succeeded(backup.url(), warning, clock.instant()));
            }
            return backup;
        }
    }

    /** Returns a warning instead of failing, because each retry would add another backup. */
    private String prune(BackupBucket bucket, String newest, int keep) {
        try {
            bucket.prune(newest, keep, clock.instant());
            return "";
        } catch (StateMeshException e) {
            return "Old backups were not deleted: " + e.sentence();
        }
    }

    private boolean renew(String machine) {
        return whileClaimed(machine, status -> status.renewed(clock.instant()));
    }

    private boolean whileClaimed(String machine, UnaryOperator<BackupStatus> change) {
        return BackupStatus.update(administrator, status -> status.isClaimedBy(machine), change);
    }

    private static StateMeshException missing() {
        return new StateMeshException(
                ZoneBackupErrors.SCHEDULE,
                "the zone has no backup schedule.",
                "statemesh zone backup s3://BUCKET/FOLDER --schedule @daily");
    }
}
