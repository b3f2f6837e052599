// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import net.statemesh.api.database.DatabaseEngine;
import net.statemesh.cli.Session;
import net.statemesh.cli.operation.restore.DatabaseCreation;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.ProjectDatabases;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code databases create}. */
@Command(
        description =
                CustomerBucket.HELP + " STATEMESH_BACKUP_PASSPHRASE replaces the generated passphrase for that bucket.",
        footer = {
            "",
            "Examples:",
            "  statemesh databases create shop --size 10Gi --memory 1Gi",
            "  statemesh databases create cache --engine redis"
        })
final class CreateDatabase extends NewDatabase {
    @Option(names = "--engine", paramLabel = "ENGINE", description = "Server to run: postgres (default) or redis.")
    private DatabaseEngine engine = DatabaseEngine.POSTGRES;

    @Option(
            names = "--major-version",
            paramLabel = "N",
            description = "Major version of PostgreSQL (default: the zone's newest).")
    private @Nullable Integer majorVersion;

    @Option(
            names = "--adopt-volume",
            description = "Use the existing volume db-NAME, such as one restored from a volume backup.")
    private boolean adoptVolume;

    CreateDatabase(Session session) {
        super(session);
    }

    @Override
    int run(ProjectDatabases databases, Console console) {
        ObjectNode spec = Json.object()
                .put("engine", engine.word())
                .put("majorVersion", majorVersion)
                .put("adoptVolume", adoptVolume);
        return create(databases, "created ", Optional.empty(), flags -> {
            flags.accept(spec.removeNulls());
            return new DatabaseCreation(databases, name).plan(spec);
        });
    }
}
