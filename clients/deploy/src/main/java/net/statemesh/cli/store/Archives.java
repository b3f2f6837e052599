// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.store;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.api.database.DatabaseNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.application.DatabaseErrors;
import net.statemesh.cli.client.ApiPaths;

/** The backup archives of a project, including those of deleted databases. Each has a Secret with its passphrase. */
public record Archives(ProjectDatabases databases) {
    public record Archive(String name, String database, boolean databaseDeleted, String createdAt) {}

    public List<Archive> all() {
        Set<String> current = databases.all().stream()
                .map(database -> database.backups()
                        .map(backups -> backups.archive())
                        .orElseGet(() -> DatabaseNames.archive(database.name(), database.uid())))
                .collect(Collectors.toSet());
        return databases
                .api()
                .list(ApiPaths.secrets(databases.project()) + "?labelSelector="
                        + ApiPaths.encode(DatabaseNames.ARCHIVE_LABEL))
                .stream()
                .map(secret -> secret.path("metadata"))
                .map(metadata -> new Archive(
                        metadata.path("name").asText(),
                        metadata.path("labels").path(DatabaseNames.LABEL).asText(),
                        !current.contains(metadata.path("name").asText()),
                        metadata.path("creationTimestamp").asText()))
                .toList();
    }

    /** Finds an archive by its own name or that of its database. An existing database hides deleted ones. */
    public Archive find(String name) {
        Optional<DatabaseView> existing = databases.byName(name);
        List<Archive> found = all().stream()
                .filter(archive -> existing.isPresent()
                        ? archive.database().equals(name) && !archive.databaseDeleted()
                        : archive.database().equals(name) || archive.name().equals(name))
                .toList();
        if (found.isEmpty()) {
            throw existing.map(Archives::none)
                    .orElseGet(() -> databases.lookup().unknown(name));
        }
        if (found.size() > 1) {
            throw new StateMeshException(
                    DatabaseErrors.CONFLICT,
                    "Several deleted databases were named '" + name + "'.",
                    found.stream()
                            .map(archive -> archive.name() + ", created " + archive.createdAt())
                            .toList(),
                    List.of("use the name of one of these archives"));
        }
        return found.getFirst();
    }

    public static StateMeshException none(DatabaseView database) {
        String name = database.name();
        return new StateMeshException(
                DatabaseErrors.NOT_FOUND,
                "The database '" + name + "' has no backups.",
                database.spec().backups().enabled()
                        ? "statemesh databases info " + name
                        : "statemesh databases update " + name + " --backups");
    }
}
