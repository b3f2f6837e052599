// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import net.statemesh.cli.store.Archives;
import net.statemesh.cli.store.ProjectDatabases;
import net.statemesh.cli.store.DatabaseView;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.Optional;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.Console;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code databases restore}. */
@Command(
        description = {
            "NAME is a new database. If the source database still exists, the new one gets its size, CPU and memory by default.",
            CustomerBucket.HELP + " A restore from a URL also needs STATEMESH_BACKUP_PASSPHRASE."
        },
        footer = {
            "",
            "Examples:",
            "  statemesh databases restore shop-2 --from shop --time 10m",
            "  statemesh databases restore shop --from s3://backups/db-shop-1a2b3c4d"
        })
final class RestoreDatabase extends NewDatabase {
    @Option(
            names = "--from",
            required = true,
            paramLabel = "SOURCE",
            description =
                    "A PostgreSQL database of the project, which may have been deleted, or the name or URL of an archive.")
    private String from = "";

    @Option(
            names = "--time",
            paramLabel = "TIME",
            description =
                    "Time to restore, such as 2027-01-31T14:05:00Z, or 10m for ten minutes ago (default: the end of the archive).")
    private @Nullable String time;

    RestoreDatabase(Session session) {
        super(session);
    }

    @Override
    int run(ProjectDatabases databases, Console console) {
        ObjectNode spec = Json.object();
        ObjectNode restore = spec.putObject("restore");
        if (time != null) {
            restore.put("time", RestoreTime.parse(time, Instant.now()).toString());
            console.progress("  The time to restore is " + restore.path("time").asText() + ".");
        }
        if (from.contains("/")) {
            CustomerBucket source = CustomerBucket.forRestore(
                    name, from, settings.bucketOptions, session.environment().variables());
            restore.set("bucket", source.reference());
            return create(databases, spec, Optional.of(source));
        }
        new Archives(databases).find(from);
        restore.put("database", from);
        databases
                .byName(from)
                .map(DatabaseView::spec)
                .ifPresent(source -> spec.put("size", source.size().toString())
                        .put("cpu", source.cpu().toString())
                        .put("memory", source.memory().toString()));
        return create(databases, spec, Optional.empty());
    }
}
