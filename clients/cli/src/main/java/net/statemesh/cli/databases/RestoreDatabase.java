// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import java.util.Optional;
import net.statemesh.cli.Session;
import net.statemesh.cli.operation.restore.DatabaseRestore;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.ProjectDatabases;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code databases restore}. */
@Command(
        description = {
            "NAME is a new database. By default, it gets the backup settings of the source, and its size, CPU and memory if the source still exists.",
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
            description = "A database of the project, which may have been deleted, or the name or URL of an archive.")
    private String from = "";

    @Option(
            names = "--time",
            paramLabel = "TIME",
            description =
                    "Time to restore, such as 2027-01-31T14:05:00Z, or 10m for ten minutes ago (default: the latest data). Redis gets its last backup before that time.")
    private @Nullable String time;

    RestoreDatabase(Session session) {
        super(session);
    }

    @Override
    int run(ProjectDatabases databases, Console console) {
        Optional<CustomerBucket> folder = Optional.of(from)
                .filter(text -> text.contains("/"))
                .map(url -> CustomerBucket.forRestore(
                        name, url, settings.bucketOptions, session.environment().variables()));
        return create(databases, "restored", folder, flags -> {
            DatabaseRestore restore = new DatabaseRestore(databases, name, time, flags, wait.timeout());
            return folder.map(bucket -> restore.from(bucket.reference())).orElseGet(() -> restore.from(from));
        });
    }
}
