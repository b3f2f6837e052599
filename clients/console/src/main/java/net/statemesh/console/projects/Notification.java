// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.projects;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.api.Reason;

/**
 * Something in a project that needs attention, derived from the objects that record it. Pure.
 *
 * @param id stays the same while one problem repeats, so that it does not become unread again at once
 * @param kind {@code application}, {@code build}, {@code database} or {@code volume}
 */
record Notification(String id, String time, String kind, String name, String title, String message) {
    private static final int MAX_MESSAGE_CHARS = 400;
    private static final Set<String> PROGRESS =
            Set.of("", Reason.READY, Reason.BACKUP_PENDING, Reason.ROTATION_PENDING);
    /** The name of a scheduled run ends with its time. */
    private static final Pattern RUN = Pattern.compile("run (?<job>\\S+?)(-\\d{8}-\\d{4})? failed");

    private static final String CRASH = "keeps crashing";
    private static final String NO_IMAGE = "cannot pull its image";

    private static final Map<String, String> OF_APPLICATION = Map.of(
            "BackOff",
            CRASH,
            Reason.CRASH_LOOPING,
            CRASH,
            Reason.OUT_OF_MEMORY,
            "ran out of memory",
            Reason.REPLICA_FAILED,
            "lost a replica",
            Reason.ROLLED_BACK,
            "was rolled back",
            Reason.RUN_FAILED,
            "had a failed run",
            Reason.RELEASE_COMMAND_FAILED,
            "had a failed release command");

    /** A problem is new on each day, after each release, and for each job. */
    static Stream<Notification> ofHistory(JsonNode history) {
        if (!history.at("/spec/kind").asText().equals("Application")) {
            return Stream.empty();
        }
        String name = history.at("/spec/name").asText();
        List<JsonNode> entries = history.at("/spec/entries").valueStream().toList();
        return entries.stream().flatMap(entry -> {
            String message = entry.path("message").asText();
            String time = entry.path("last").asText();
            // The kubelet has one reason for a failing container and a failing pull.
            String words = message.startsWith("Back-off pulling")
                    ? NO_IMAGE
                    : OF_APPLICATION.get(entry.path("reason").asText());
            if (words == null) {
                return Stream.empty();
            }
            String title = "The application " + name + " " + words;
            String id = String.join(" ", day(time), lastRelease(entries, time), job(message), title);
            return Stream.of(new Notification(id, time, "application", name, title, shortened(message)));
        });
    }

    private static String lastRelease(List<JsonNode> entries, String until) {
        return entries.stream()
                .filter(entry -> entry.path("reason").asText().equals(Reason.RELEASED))
                .map(entry -> entry.path("last").asText())
                .filter(time -> time.compareTo(until) <= 0)
                .max(Comparator.naturalOrder())
                .orElse("");
    }

    private static String job(String message) {
        Matcher run = RUN.matcher(message);
        return run.lookingAt() ? run.group("job") : "";
    }

    static Stream<Notification> ofBuild(JsonNode build) {
        JsonNode status = build.path("status");
        String name = build.at("/spec/source").asText();
        return status.path("phase").asText().equals("Failed")
                ? Stream.of(new Notification(
                        build.at("/metadata/uid").asText(),
                        status.path("completionTime").asText(created(build)),
                        "build",
                        name,
                        "A build of " + name + " failed",
                        shortened(status.path("message").asText())))
                : Stream.empty();
    }

    /** A database that is still starting has a reason too, which needs no attention. */
    static Stream<Notification> ofDatabase(JsonNode database) {
        JsonNode status = database.path("status");
        String name = database.at("/metadata/name").asText();
        String reason = status.path("reason").asText("");
        String words = switch (status.path("phase").asText()) {
            case "Failed" -> "has failed";
            case "Unavailable" -> "is unavailable";
            case "Ready" -> PROGRESS.contains(reason) ? "" : "needs attention";
            default -> "";
        };
        String since = status.path("conditions")
                .valueStream()
                .map(condition -> condition.path("lastTransitionTime").asText())
                .max(Comparator.naturalOrder())
                .orElse(created(database));
        return words.isEmpty()
                ? Stream.empty()
                : Stream.of(new Notification(
                        String.join(" ", name, reason, since),
                        since,
                        "database",
                        name,
                        "The database " + name + " " + words,
                        shortened(status.path("message").asText())));
    }

    static Stream<Notification> ofVolume(JsonNode volume) {
        JsonNode backup = volume.at("/status/backup");
        String name = volume.at("/status/claim").asText();
        String failure = backup.path("failure").asText("");
        String message = failure.isEmpty() ? backup.path("warning").asText("") : failure;
        String title = "The backup of the volume " + name + (failure.isEmpty() ? " has a warning" : " failed");
        String time = backup.path("attemptedAt").asText();
        return message.isEmpty()
                ? Stream.empty()
                : Stream.of(new Notification(day(time) + " " + title, time, "volume", name, title, shortened(message)));
    }

    private static String day(String time) {
        return time.replaceFirst("T.*", "");
    }

    private static String created(JsonNode object) {
        return object.at("/metadata/creationTimestamp").asText();
    }

    private static String shortened(String message) {
        return message.length() <= MAX_MESSAGE_CHARS ? message : message.substring(0, MAX_MESSAGE_CHARS) + "…";
    }
}
