// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.volume;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import java.util.Objects;
import net.statemesh.api.Quantities;
import org.jspecify.annotations.Nullable;

/** The observed state of a volume. Times follow RFC 3339, and a text that does not apply is empty. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record VolumeStatus(
        @JsonPropertyDescription("The name of the volume's claim. It stays after the claim is deleted.")
        String claim,

        @JsonPropertyDescription("A summary of the volume's health.")
        Phase phase,

        @JsonPropertyDescription("What is wrong with the volume and how to fix it.")
        String message,

        @JsonPropertyDescription("The capacity; 0 until the volume is provisioned.")
        long sizeBytes,

        @JsonPropertyDescription("The disk space that one volume replica uses, including snapshots.")
        long storedBytes,

        @JsonPropertyDescription("The space used in the file system while it is mounted.")
        long filesBytes,

        @JsonPropertyDescription("The node that has the volume attached.")
        String usedOn,

        @JsonPropertyDescription("The desired number of volume replicas.")
        int wantedCopies,

        @JsonPropertyDescription("The volume replicas.") List<Copy> copies,

        @JsonPropertyDescription("The snapshots that have been taken.")
        List<Snapshot> snapshots,

        @JsonPropertyDescription("The snapshot or backup that is being restored; empty once the restore has completed.")
        String source,

        @JsonPropertyDescription("When all volume replicas were last checked for corruption.")
        String scrubbedAt,

        @JsonPropertyDescription("When the claim was deleted.")
        String deletedAt,

        @JsonPropertyDescription("The result of the last backup attempt.") @Nullable
        Backup backup,

        @JsonPropertyDescription("The progress of the running backup.") @Nullable
        BackupProgress backupProgress,

        @JsonPropertyDescription("The progress and result of the restore that created the volume.") @Nullable
        RestoreStatus restore,

        @JsonPropertyDescription(
                "The part of storedBytes that only snapshots need. It counts against the project's storage quota.")
        long snapshotBytes) {
    /** The beginning of the message when too few nodes have the disk space for a new volume. */
    public static final String NEEDS_SPACE = "it needs free space on ";

    /** A summary of a volume's health. */
    public enum Phase {
        @JsonProperty("Pending")
        PENDING,
        @JsonProperty("Healthy")
        HEALTHY,
        /** The volume is usable while its data is fetched from a snapshot or a backup. */
        @JsonProperty("Filling")
        FILLING,
        /** The volume is usable, with fewer in-sync replicas than desired. */
        @JsonProperty("Degraded")
        DEGRADED,
        /** Reads and writes wait until the volume is available again. */
        @JsonProperty("Unavailable")
        UNAVAILABLE,
        @JsonProperty("Deleted")
        DELETED
    }

    /** One volume replica. {@code whole} means in sync, and {@code state} is text for people. */
    public record Copy(String node, boolean whole, String state, long syncMicros) {}

    public record Snapshot(String name, String takenAt, long sizeBytes) {}

    /** The result of the last backup attempt. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Backup(
            @JsonPropertyDescription("The backup folder.") String url,

            @JsonPropertyDescription("The value of spec.backup.nonce at the last attempt.")
            String nonce,

            @JsonPropertyDescription("When the last attempt started.")
            String attemptedAt,

            @JsonPropertyDescription("Why the last attempt failed; empty if it succeeded.")
            String failure,

            @JsonPropertyDescription("The backups of this volume in the folder, oldest first.")
            List<String> names,

            @JsonPropertyDescription("The amount of data that the last backup uploaded.")
            long sentBytes,

            @JsonPropertyDescription("When a backup was last downloaded and verified.")
            String provenAt,

            @JsonPropertyDescription(
                    "A problem that did not fail the backup, such as old backups that cannot be deleted.")
            String warning) {
        public Backup {
            warning = Objects.requireNonNullElse(warning, "");
        }

        /** Creates a result without a warning. */
        public Backup(
                String url,
                String nonce,
                String attemptedAt,
                String failure,
                List<String> names,
                long sentBytes,
                String provenAt) {
            this(url, nonce, attemptedAt, failure, names, sentBytes, provenAt, "");
        }
    }

    /** The progress of a running backup. The stage is {@code uploading}, {@code verifying} or {@code pruning}. */
    public record BackupProgress(String stage, long doneBytes, long totalBytes) {}

    /** Creates a status without a running backup or a restore. */
    public VolumeStatus(
            String claim,
            Phase phase,
            String message,
            long sizeBytes,
            long storedBytes,
            long filesBytes,
            String usedOn,
            int wantedCopies,
            List<Copy> copies,
            List<Snapshot> snapshots,
            String source,
            String scrubbedAt,
            String deletedAt,
            @Nullable Backup backup) {
        this(
                claim,
                phase,
                message,
                sizeBytes,
                storedBytes,
                filesBytes,
                usedOn,
                wantedCopies,
                copies,
                snapshots,
                source,
                scrubbedAt,
                deletedAt,
                backup,
                null,
                null,
                0);
    }

    /** The beginning of the message when the nodes lack the capacity for this size. */
    public static String cannotGrowTo(long bytes) {
        return "it cannot grow to " + Quantities.ofBytes(Math.ceilDiv(bytes, 1L << 20) << 20) + ": ";
    }

    /** The beginning of the message when the project's storage quota does not allow this snapshot. */
    public static String cannotTake(String snapshot) {
        return "it cannot take the snapshot '" + snapshot + "': ";
    }

    /**
     * Returns the status of a volume that is not in the catalog, the storage services' replicated record of all
     * volumes.
     */
    public static VolumeStatus pending(String claim, String message, String source, String deletedAt) {
        return new VolumeStatus(
                claim,
                deletedAt.isEmpty() ? Phase.PENDING : Phase.DELETED,
                message,
                0,
                0,
                0,
                "",
                0,
                List.of(),
                List.of(),
                source,
                "",
                deletedAt,
                null);
    }

    /** Reports that the catalog is unavailable, and keeps the last known values. */
    public VolumeStatus unknown(String why) {
        Phase next = phase == Phase.PENDING || phase == Phase.DELETED ? phase : Phase.UNAVAILABLE;
        return with(next, why, backupProgress, restore);
    }

    public VolumeStatus withTransfers(@Nullable BackupProgress newProgress, @Nullable RestoreStatus newRestore) {
        return with(phase, message, newProgress, newRestore);
    }

    private VolumeStatus with(
            Phase newPhase,
            String newMessage,
            @Nullable BackupProgress newProgress,
            @Nullable RestoreStatus newRestore) {
        return new VolumeStatus(
                claim,
                newPhase,
                newMessage,
                sizeBytes,
                storedBytes,
                filesBytes,
                usedOn,
                wantedCopies,
                copies,
                snapshots,
                source,
                scrubbedAt,
                deletedAt,
                backup,
                newProgress,
                newRestore,
                snapshotBytes);
    }
}
