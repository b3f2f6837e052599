// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.database;

import io.fabric8.kubernetes.api.model.Secret;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.api.SecretData;
import net.statemesh.api.database.Database;
import net.statemesh.api.database.DatabaseNames;
import net.statemesh.api.database.DatabaseSecret;
import net.statemesh.databases.declaration.Declaration.Repository;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;

/**
 * The content of {@code DatabaseNames.serverSecret}. The other Secrets of a database are derived from it.
 *
 * @param uid that of the Database
 * @param token authenticates the master to the agent
 * @param repository the last complete settings of the archive, which stay in force while their sources are missing
 */
record ServerSecret(
        String uid, String token, Logins logins, @Nullable Repository repository) {
    static final String TOKEN = "token";

    ServerSecret {
        Objects.requireNonNull(logins);
        if (!token.matches("[A-Za-z0-9]{8,128}")) {
            throw new IllegalArgumentException("The token is malformed.");
        }
    }

    static Optional<ServerSecret> of(Database database, DatabaseObservation.Surroundings project) {
        return project.secret(DatabaseNames.serverSecret(database.name()))
                .flatMap(secret -> parse(secret, DatabaseSecret.STATE, ServerSecret.class))
                .filter(stored -> database.getMetadata().getUid().equals(stored.uid()));
    }

    /** Returns nothing for a malformed entry, because a project's owner can edit Secrets. */
    static <T> Optional<T> parse(Secret secret, String entry, Class<T> type) {
        try {
            return Optional.ofNullable(
                    Json.read(Json.tolerant(), SecretData.entry(secret, entry).getBytes(StandardCharsets.UTF_8), type));
        } catch (RuntimeException _) {
            return Optional.empty();
        }
    }

    Map<String, String> entries() {
        return Map.of(TOKEN, token, DatabaseSecret.STATE, Json.text(this));
    }

    @Override
    public String toString() {
        return "ServerSecret[" + uid + "]";
    }
}
