// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.volume;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/**
 * The progress and the result of restoring a volume from a snapshot or a backup. It stays in the status after the
 * restore has completed.
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record RestoreStatus(
        @JsonPropertyDescription("VOLUME-ID#SNAPSHOT or URL#BACKUP.")
        String source,

        @JsonPropertyDescription("The retention count that the backup was made with; 0 if it is unknown.")
        int keep,

        @JsonPropertyDescription("Anything unusual about the chosen backup, such as a missing verification mark.")
        String warning,

        @JsonPropertyDescription("When the restore started.")
        String startedAt,

        @JsonPropertyDescription("When the last data was fetched; empty until then.")
        String completedAt,

        @JsonPropertyDescription("The amount of data in the source.")
        long totalBytes,

        @JsonPropertyDescription("The amount of data processed so far, including missing data.")
        long doneBytes,

        @JsonPropertyDescription("The amount of data that was missing or corrupt in the bucket.")
        long missingBytes,

        @JsonPropertyDescription("The first 100 ranges of the volume that could not be restored.")
        List<Missing> missing) {
    public static final int MAX_LISTED = 100;

    /** The text that fills each range that could not be restored, so that a search finds the affected files. */
    public static final String LOST_DATA = "STATEMESH-LOST-DATA";

    /** A range of the volume, and the object in the backup folder that held it. */
    public record Missing(long offsetBytes, long lengthBytes, String object) {}

    public RestoreStatus withProgress(long newDoneBytes, long newMissingBytes, List<Missing> newMissing) {
        return new RestoreStatus(
                source, keep, warning, startedAt, completedAt, totalBytes, newDoneBytes, newMissingBytes, newMissing);
    }

    public RestoreStatus completed(String time) {
        return new RestoreStatus(source, keep, warning, startedAt, time, totalBytes, totalBytes, missingBytes, missing);
    }
}
