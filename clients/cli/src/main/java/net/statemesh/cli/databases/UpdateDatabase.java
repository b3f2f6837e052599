// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import net.statemesh.api.database.DatabaseStatus;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.DatabaseErrors;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.store.DatabaseView;
import net.statemesh.cli.store.ProjectDatabases;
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
        String formerSecret = bucketSecret(former);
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
                if (!revert(spec.withObjectProperty("backups"), former, changed)) {
                    // The Secret stays, because the command that replaced it may revert to it.
                    throw new StateMeshException(
                            DatabaseErrors.FAILED,
                            "The backup failed, but another change has replaced the bucket of the database '" + name
                                    + "', so its backup settings were not reverted.",
                            e.evidence(),
                            List.of("statemesh databases info " + name),
                            e);
                }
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

    /**
     * Restores the bucket, and each other setting that still has its value in {@code changed}. Returns false and
     * restores nothing if the bucket has another Secret by now.
     */
    static boolean revert(ObjectNode backups, DatabaseView former, DatabaseView changed) {
        if (!backups.at("/bucket/secret").asText().equals(bucketSecret(changed))) {
            return false;
        }
        JsonNode previous = Json.tree(former.spec().backups());
        changed.document().at("/spec/backups").forEachEntry((setting, stored) -> {
            if (setting.equals("bucket") || stored.equals(backups.get(setting))) {
                backups.set(setting, previous.get(setting));
            }
        });
        return true;
    }

    private static String bucketSecret(DatabaseView database) {
        return database.document().at("/spec/backups/bucket/secret").asText();
    }
}
