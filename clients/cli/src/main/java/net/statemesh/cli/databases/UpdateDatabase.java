// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import net.statemesh.api.database.DatabaseStatus;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.DatabaseErrors;
import net.statemesh.cli.output.Console;
import net.statemesh.machine.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code databases update}. */
@Command(description = CustomerBucket.HELP + " The passphrase of a database does not change.")
final class UpdateDatabase extends DatabaseChange {
    private static final String BACKUP_NONCE = "backupNonce";

    @Mixin
    private final SettingFlags settings = new SettingFlags();

    UpdateDatabase(Session session) {
        super(session);
    }

    @Override
    int run(ProjectDatabases databases, Console console) {
        if (settings.isEmpty()) {
            throw new StateMeshException(CliErrors.USAGE, "No setting was given.", "statemesh databases update --help");
        }
        DatabaseView former = databases.find(name);
        String formerSecret =
                former.document().at("/spec/backups/bucket/secret").asText();
        Optional<CustomerBucket> bucket =
                settings.bucket(name, session.environment().variables());
        DatabaseView changed = CustomerBucket.storeFor(
                databases,
                bucket.stream().toList(),
                () -> databases.change(name, (_, spec) -> {
                    settings.applyTo(spec, bucket);
                    bucket.ifPresent(
                            _ -> spec.put(BACKUP_NONCE, UUID.randomUUID().toString()));
                    ProjectDatabases.validated(name, spec);
                }));
        if (bucket.isPresent()) {
            if (wait.wanted() && changed.spec().archives()) {
                proveOrRevert(databases, former, changed, bucket.get());
            }
            former.backups()
                    .map(DatabaseStatus.Backups::url)
                    .ifPresent(url -> console.progress("  Earlier backups stay in " + url));
            if (formerSecret.startsWith(CustomerBucket.secretPrefix(name))) {
                String path = databases.secretPath(formerSecret);
                databases.api().find(path).ifPresent(_ -> databases.api().delete(path));
            }
            console.progress(
                    "  ! The database keeps its passphrase. Store it outside the zone: statemesh databases backups "
                            + name + " --show-passphrase");
        }
        return report(
                "updated  database " + name,
                await(
                        databases,
                        changed,
                        database -> database.spec().publicAccess()
                                == (database.status().publicEndpoint() != null)));
    }

    /** Only a backup proves that the new bucket and key work. A backup that is merely slow continues. */
    private void proveOrRevert(
            ProjectDatabases databases, DatabaseView former, DatabaseView changed, CustomerBucket bucket) {
        try {
            watch(databases).performed(changed, BACKUP_NONCE, DatabaseStatus.ARCHIVING);
        } catch (StateMeshException e) {
            if (!e.code().equals(DatabaseErrors.FAILED)) {
                throw e;
            }
            databases.change(name, (_, spec) -> {
                spec.set("backups", Json.tree(former.spec().backups()));
                spec.withObjectProperty("backups").putIfAbsent("bucket", spec.nullNode());
            });
            databases.api().delete(databases.secretPath(bucket.secret()));
            throw new StateMeshException(
                    DatabaseErrors.FAILED,
                    "A backup to " + bucket.url() + " failed, so the database '" + name
                            + "' keeps its previous backup settings.",
                    e.evidence(),
                    List.of("check the URL and the access key, and repeat the command"),
                    e);
        }
    }
}
