// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.database;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.api.Condition;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.Quantities;
import net.statemesh.api.Reason;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.application.Absent;
import net.statemesh.api.application.Application;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.database.Database;
import net.statemesh.api.database.DatabaseEngine;
import net.statemesh.api.database.DatabaseSecret;
import net.statemesh.api.database.DatabaseSpec;
import net.statemesh.api.database.DatabaseStatus;
import net.statemesh.api.database.DatabaseStatus.Phase;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.api.volume.ZoneBackups;
import net.statemesh.databases.declaration.Status;
import net.statemesh.zone.image.ServiceImages;
import net.statemesh.zone.plan.Conditions;
import net.statemesh.zone.plan.bucket.Obstacle;
import net.statemesh.zone.plan.bucket.ServerBlueprint;
import org.jspecify.annotations.Nullable;

/** Collects the findings of a pass, and derives the status. What the agent reported last stays while it is silent. */
final class StatusDraft {
    /** A bucket that takes longer than this to become ready is reported as a problem. */
    private static final Duration MAX_BUCKET_WAIT = Duration.ofMinutes(3);

    /** Nodes that have just started their storage service report their free space within this time. */
    private static final Duration MAX_NODE_WAIT = Duration.ofSeconds(15);

    private static final List<String> ARCHIVE_PROBLEMS =
            List.of(Reason.ARCHIVE_FAILING, Reason.BACKUP_FAILED, Reason.ARCHIVE_GAP);

    private final DatabaseObservation seen;
    private final DatabaseStatus before;
    private final List<Obstacle> notices = new ArrayList<>();
    private DatabaseStatus.@Nullable Server server;
    private @Nullable Blocked blocked;
    private @Nullable Obstacle interruption;
    private @Nullable Obstacle hold;
    private @Nullable Obstacle archiveObstacle;
    private @Nullable String archiveUrl;
    private String passwordNonce;
    private boolean isInForce;
    private boolean expectsChange;

    StatusDraft(DatabaseObservation seen) {
        this.seen = seen;
        this.before = seen.database().state();
        this.server = before.server();
        this.passwordNonce = before.passwordNonce();
        this.archiveUrl = before.backups() == null ? null : before.backups().url();
        seen.report().map(AgentReports::warnings).ifPresent(notices::addAll);
        redisBucket()
                .flatMap(ZoneBackups::obstacle)
                .ifPresent(cause ->
                        notices.add(new Obstacle(Reason.BACKUP_FAILED, "The database has no backups. " + cause)));
    }

    void pin(DatabaseStatus.Server chosen) {
        server = chosen;
    }

    void block(Blocked cause) {
        blocked = cause;
    }

    void interrupt(Obstacle cause) {
        interruption = cause;
    }

    /** Says why a deleted database stays. */
    void hold(Obstacle cause) {
        hold = cause;
    }

    /** Adds a problem that does not stop the server. The latest one is shown. */
    void notice(Obstacle problem) {
        notices.addFirst(problem);
    }

    void expectChange() {
        expectsChange = true;
    }

    void archiveAt(String url) {
        archiveUrl = url;
    }

    void blockArchive(Obstacle cause) {
        boolean isOverdue = cause.reason().equals(Reason.BACKUP_PENDING)
                && before.condition(DatabaseStatus.READY)
                        .filter(Condition::holds)
                        .map(Condition::lastTransitionTime)
                        .filter(since ->
                                Instant.parse(since).plus(MAX_BUCKET_WAIT).isBefore(seen.now()))
                        .isPresent();
        archiveObstacle = isOverdue ? new Obstacle(Reason.ARCHIVE_FAILING, cause.message()) : cause;
        if (!archiveObstacle.reason().equals(Reason.BACKUP_PENDING)) {
            notice(archiveObstacle);
        }
    }

    /** Records whether the Application has the wanted spec, and the agent has applied the wanted declaration. */
    void progress(boolean isWritten, boolean isApplied, Logins logins) {
        Application application = seen.application();
        DatabaseObservation.Agent agent = seen.agent();
        isInForce = isWritten
                && isApplied
                && application != null
                && agent != null
                && application
                        .state()
                        .observedGeneration()
                        .equals(application.getMetadata().getGeneration())
                && Objects.equals(
                        application.state().revision(),
                        ObjectMetadata.labels(agent.pod()).get(Labels.REVISION));
        if (isApplied && logins.stage() == Logins.Stage.SETTLED) {
            passwordNonce = logins.nonce();
        }
        expectsChange |= logins.stage() != Logins.Stage.SETTLED;
        logins.delay(seen).ifPresent(notices::add);
    }

    boolean isSettled() {
        DatabaseSpec spec = seen.spec();
        DatabaseStatus.Backups backups = backups();
        return isInForce
                && !expectsChange
                && hold == null
                && outage().isEmpty()
                && provisionedBytes().orElse(0L) >= seen.requestedBytes()
                && (!spec.archives()
                        || (backups != null
                                && !backups.windows().isEmpty()
                                && (spec.backupNonce().isEmpty()
                                        || spec.backupNonce().equals(backups.backupNonce()))
                                && (spec.verifyNonce().isEmpty()
                                        || spec.verifyNonce().equals(backups.verifyNonce()))));
    }

    DatabaseStatus build(String actor) {
        Optional<Blocked> outage = outage();
        Optional<Obstacle> failure = outage.map(Blocked::obstacle).or(this::failureToApply);
        Optional<Obstacle> shown = Optional.ofNullable(hold)
                .or(() -> failure)
                .or(() -> notices.stream().findFirst());
        Conditions conditions = new Conditions(before.conditions(), actor, seen.now());
        set(conditions, DatabaseStatus.READY, outage.map(Blocked::obstacle));
        DatabaseStatus.Backups backups = backups();
        if (backups != null && seen.spec().archives()) {
            setBackupConditions(conditions, backups);
        }
        Optional<Status> report = seen.report();
        DatabaseBlueprint blueprint = new DatabaseBlueprint(seen);
        return new DatabaseStatus(
                phase(outage),
                shown.map(Obstacle::reason).orElse(null),
                shown.map(Obstacle::message).orElse(null),
                // A client takes Ready at its generation for the end of a change.
                isInForce || failure.isPresent()
                        ? seen.database().getMetadata().getGeneration()
                        : before.observedGeneration(),
                ObjectMetadata.annotations(seen.database()).get(Database.REFRESH),
                server,
                report.map(each -> AgentReports.name(each.server().version()))
                        .filter(version -> !version.isEmpty())
                        .orElse(before.version()),
                report.map(AgentReports::majorVersions).orElse(before.majorVersions()),
                report.map(each -> each.server().restoredToMillis())
                        .map(AgentReports::time)
                        .orElse(before.restoredTo()),
                (server != null && seen.image() instanceof ServiceImages.Ready(String image))
                        ? !image.equals(server.image())
                        : before.upgradeAvailable(),
                Absent.or(before.endpoint(), blueprint.endpoint()),
                blueprint.publicEndpoint().orElse(null),
                DatabaseSecret.name(seen.name()),
                provisionedBytes().orElse(null),
                report.map(each -> Math.max(0, each.volumeBytes() - each.freeBytes()))
                        .orElse(before.usedBytes()),
                passwordNonce,
                backups,
                conditions.list());
    }

    private Phase phase(Optional<Blocked> outage) {
        if (seen.database().isMarkedForDeletion()) {
            return Phase.TERMINATING;
        }
        if (outage.isEmpty()) {
            return Phase.READY;
        }
        if (outage.get().needsOwner()) {
            return Phase.FAILED;
        }
        if (before.hasBeenReady() && before.phase() != Phase.PENDING && before.phase() != Phase.RESTORING) {
            return Phase.UNAVAILABLE;
        }
        return seen.spec().restore() == null ? Phase.PENDING : Phase.RESTORING;
    }

    /** Returns why the database is not ready. */
    private Optional<Blocked> outage() {
        if (blocked != null) {
            return Optional.of(blocked);
        }
        DatabaseObservation.Agent agent = seen.agent();
        Status.Phase reported =
                seen.report().map(report -> report.server().phase()).orElse(null);
        // A server that was ready stays so while a change is applied, or while only its agent is silent.
        boolean wasReady =
                before.condition(DatabaseStatus.READY).filter(Condition::holds).isPresent();
        if (agent != null
                && StatusConditions.isReady(agent.pod())
                && (reported == Status.Phase.READY || reported == null)
                && (isInForce
                        || wasReady
                        || (reported != null
                                && before.hasBeenReady()
                                && failureToApply().isPresent()))) {
            return Optional.empty();
        }
        if (interruption != null) {
            boolean isRefusal = List.of(Reason.QUOTA_EXCEEDED, Reason.INVALID).contains(interruption.reason());
            return Optional.of(
                    isRefusal
                            ? Blocked.failed(interruption.reason(), interruption.message())
                            : Blocked.waiting(interruption.reason(), interruption.message()));
        }
        if (reported == null) {
            return Optional.of(withoutAgent());
        }
        return Optional.of(
                switch (reported) {
                    case RESTORING -> Blocked.waiting(Reason.RESTORING, "The backups are being restored.");
                    case RESTORE_FAILED ->
                        Blocked.failed(Reason.RESTORE_FAILED, agentMessage().orElse("The restore failed."));
                    case UPGRADING -> Blocked.waiting(Reason.DATABASE_UNAVAILABLE, "The data is being upgraded.");
                    case STARTING, READY ->
                        Blocked.waiting(
                                Reason.DATABASE_UNAVAILABLE, agentMessage().orElse("The server is starting."));
                });
    }

    private Blocked withoutAgent() {
        Optional<String> shortage = lackOfSpace();
        if (shortage.isPresent()) {
            return Blocked.failed(
                    Reason.VOLUME_NOT_MOUNTED,
                    "The volume " + seen.server() + " cannot be created: " + shortage.get() + ".");
        }
        return Optional.ofNullable(seen.application())
                .flatMap(ServerBlueprint::problemOf)
                .map(problem -> Blocked.waiting(
                        problem.reason(), "The server " + seen.server() + " is not running: " + problem.message()))
                .orElseGet(() -> Blocked.waiting(Reason.DATABASE_UNAVAILABLE, "The server is starting."));
    }

    /** Returns the volume controller's explanation if no nodes have the disk space for a new volume. */
    private Optional<String> lackOfSpace() {
        return Optional.ofNullable(seen.claim())
                .filter(claim -> Instant.parse(claim.getMetadata().getCreationTimestamp())
                        .plus(MAX_NODE_WAIT)
                        .isBefore(seen.now()))
                .map(claim -> ObjectMetadata.annotations(claim).get(VolumeNames.WAITS_FOR))
                .filter(message -> message.contains(VolumeStatus.NEEDS_SPACE));
    }

    /** Returns why a ready server does not follow the spec. */
    private Optional<Obstacle> failureToApply() {
        return Optional.ofNullable(interruption)
                .or(() -> Optional.ofNullable(seen.application())
                        .filter(application -> application
                                .state()
                                .observedGeneration()
                                .equals(application.getMetadata().getGeneration()))
                        .flatMap(application -> application.state().condition(ConditionTypes.ACCEPTED))
                        .filter(accepted -> !accepted.holds())
                        .map(refusal ->
                                new Obstacle(refusal.reason(), "The server cannot be changed: " + refusal.message())))
                .or(() -> Optional.ofNullable(seen.agent())
                        .filter(agent -> agent.report() == null)
                        .map(agent -> "The server's agent does not respond as expected: "
                                + AgentReports.message(agent.failure()))
                        .or(this::agentMessage)
                        .map(message -> new Obstacle(Reason.DATABASE_UNAVAILABLE, message)));
    }

    private Optional<String> agentMessage() {
        return seen.report()
                .map(report -> AgentReports.message(report.message()))
                .filter(message -> !message.isEmpty());
    }

    private void setBackupConditions(Conditions conditions, DatabaseStatus.Backups backups) {
        set(
                conditions,
                DatabaseStatus.ARCHIVING,
                Optional.ofNullable(archiveObstacle)
                        .or(() -> warning(DatabaseStatus.ARCHIVING, ARCHIVE_PROBLEMS))
                        .or(() -> pending(backups.windows().isEmpty(), "backup")));
        set(
                conditions,
                DatabaseStatus.BACKUP_VERIFIED,
                warning(DatabaseStatus.BACKUP_VERIFIED, List.of(Reason.VERIFICATION_FAILED))
                        .or(() -> pending(backups.verifiedAt() == null, "test restore")));
    }

    private Optional<Obstacle> warning(String condition, List<String> reasons) {
        return seen.report()
                .map(report -> AgentReports.warnings(report).stream())
                .orElseGet(() -> before.condition(condition).stream()
                        .map(last -> new Obstacle(last.reason(), Absent.or(last.message(), ""))))
                .filter(warning -> reasons.contains(warning.reason()))
                .findFirst();
    }

    private DatabaseStatus.@Nullable Backups backups() {
        DatabaseStatus.Backups last = before.backups();
        if (!seen.spec().backups().enabled()) {
            return last;
        }
        if (!seen.spec().archives()) {
            // The backups of Redis are those of its volume, whose status lists them.
            String url = redisBucket().map(bucket -> bucket.state().url()).orElse(archiveUrl);
            return new DatabaseStatus.Backups(seen.archive(), url, List.of(), List.of(), null, "", "");
        }
        return seen.report()
                .map(report -> report.server().archive())
                .map(archive -> AgentReports.backups(archive, seen.archive(), archiveUrl))
                .or(() -> Optional.ofNullable(last).filter(known -> Objects.equals(known.url(), archiveUrl)))
                .orElseGet(() ->
                        new DatabaseStatus.Backups(seen.archive(), archiveUrl, List.of(), List.of(), null, "", ""));
    }

    private Optional<Bucket> redisBucket() {
        return seen.spec().engine() == DatabaseEngine.REDIS
                        && seen.spec().backups().enabled()
                ? seen.project().bucket(seen.archive())
                : Optional.empty();
    }

    private Optional<Long> provisionedBytes() {
        return Optional.ofNullable(seen.claim())
                .map(PersistentVolumeClaim::getStatus)
                .map(claim -> claim.getCapacity().get(DatabaseBlueprint.STORAGE))
                .map(Quantities::bytes);
    }

    private static Optional<Obstacle> pending(boolean isPending, String what) {
        return Optional.of(new Obstacle(Reason.BACKUP_PENDING, "The first " + what + " has not finished."))
                .filter(_ -> isPending);
    }

    private static void set(Conditions conditions, String type, Optional<Obstacle> problem) {
        conditions.set(
                type,
                problem.isEmpty(),
                problem.map(Obstacle::reason).orElse(Reason.READY),
                problem.map(Obstacle::message).orElse(null));
    }
}
