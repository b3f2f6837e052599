// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.api.database.DatabaseEngine;
import net.statemesh.api.database.DatabaseSecret;
import net.statemesh.api.database.DatabaseSpec;
import net.statemesh.api.database.DatabaseStatus;
import net.statemesh.api.dependents.Dependent;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.ProjectDependents;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Facts;
import net.statemesh.cli.output.Sizes;
import net.statemesh.cli.store.DatabaseView;
import net.statemesh.cli.store.ProjectDatabases;

/** {@code databases info}. It prints no secrets. */
final class DatabaseInfo extends DatabaseVerb {
    DatabaseInfo(Session session) {
        super(session);
    }

    @Override
    int run(ProjectDatabases databases, Console console) {
        DatabaseView database = databases.find(name);
        if (print(database)) {
            return 0;
        }
        DatabaseSpec spec = database.spec();
        DatabaseStatus status = database.status();
        Facts facts = new Facts(console);
        facts.say("Name", name);
        facts.say("Phase", database.phase());
        database.details().forEach(message -> facts.say(database.isReady() ? "Warning" : "Reason", message));
        facts.say("Engine", database.engine() + (status.upgradeAvailable() ? " (an upgrade is available)" : ""));
        facts.say("From pods", Objects.toString(status.endpoint(), "-"));
        facts.say("Public", Objects.toString(status.publicEndpoint(), spec.publicAccess() ? "pending" : "no"));
        facts.say("Secret", DatabaseSecret.name(name));
        facts.say("Resources", spec.cpu() + " CPU, " + spec.memory() + " memory");
        facts.say("Volume", database.size() + (status.usedBytes() == null ? "" : ", " + used(database) + " used"));
        Optional.ofNullable(status.restoredTo()).ifPresent(time -> facts.say("Restored to", time));
        if (spec.engine() == DatabaseEngine.REDIS) {
            RedisBackups.describe(facts, RedisBackups.volumeOf(databases, name));
        } else {
            describeBackups(facts, database);
        }
        List<Dependent> users = ProjectDependents.visible(databases.api(), databases.project())
                .withoutReplicas()
                .ofDatabase(name);
        facts.say("Used by", users.isEmpty() ? "-" : Dependent.summary(users));
        return 0;
    }

    static void describeBackups(Facts facts, DatabaseView database) {
        if (!database.spec().archives()) {
            facts.say("Backups", "none");
            return;
        }
        DatabaseSpec.Backups settings = database.spec().backups();
        facts.say("Backups", "every " + settings.intervalHours() + " h, kept for " + settings.retentionDays() + " d");
        facts.say("Archive", database.backups().map(DatabaseStatus.Backups::url).orElse("-"));
        List<DatabaseStatus.Window> windows =
                database.backups().map(DatabaseStatus.Backups::windows).orElse(List.of());
        windows.forEach(window -> facts.say("Restorable", window.from() + " to " + window.to()));
        if (windows.isEmpty()) {
            facts.say("Restorable", "not yet");
        }
        facts.say(
                "Verified",
                database.backups().map(DatabaseStatus.Backups::verifiedAt).orElse("not yet"));
    }

    static String used(DatabaseView database) {
        Long bytes = database.status().usedBytes();
        return bytes == null ? "-" : Sizes.binary(bytes);
    }
}
