// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import net.statemesh.api.Reason;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.DatabaseErrors;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.DatabaseView;
import net.statemesh.cli.store.ProjectDatabases;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code databases upgrade}. */
final class UpgradeDatabase extends DatabaseChange {
    @Option(
            names = "--major-version",
            paramLabel = "N",
            description = "Also convert the data to this major version of PostgreSQL. This cannot be undone.")
    private @Nullable Integer majorVersion;

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    UpgradeDatabase(Session session) {
        super(session);
    }

    @Override
    int run(ProjectDatabases databases, Console console) {
        String version =
                Objects.toString(databases.find(name).status().version(), "").replaceFirst("\\D.*", "");
        if (majorVersion != null && version.matches("\\d{1,3}") && majorVersion < Integer.parseInt(version)) {
            throw new StateMeshException(
                    DatabaseErrors.INVALID,
                    "--major-version is " + majorVersion + ", but must be at least the current version, " + version
                            + ".");
        }
        if (!confirmation.despite(
                session,
                Optional.of("If the zone has a newer version, '" + name + "' is unavailable while it is upgraded."))) {
            return 1;
        }
        DatabaseView changed = databases.change(name, (_, spec) -> {
            // Without the option, this withdraws a major version that an earlier upgrade failed to reach.
            spec.put("majorVersion", majorVersion)
                    .put("upgradeNonce", UUID.randomUUID().toString());
            ProjectDatabases.validated(name, spec);
        });
        DatabaseView database = await(databases, changed, this::hasEnded);
        if (wait.wanted() && hasFailed(database)) {
            throw DatabaseWatch.notInForce(database);
        }
        return report("upgraded database " + name + " to " + database.engine(), database);
    }

    private boolean hasEnded(DatabaseView database) {
        return database.hasEchoed("/status/server/upgradeNonce")
                && (majorVersion == null
                        || hasFailed(database)
                        || String.valueOf(database.status().version()).startsWith(majorVersion + "."));
    }

    private static boolean hasFailed(DatabaseView database) {
        return Reason.UPGRADE_FAILED.equals(database.status().reason());
    }
}
