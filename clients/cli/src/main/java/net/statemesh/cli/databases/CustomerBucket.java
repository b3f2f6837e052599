// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.database.DatabaseSecret;
import net.statemesh.api.database.DatabaseSpec;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.client.ApiObjects;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ObjectStates;
import net.statemesh.cli.store.DatabaseView;
import net.statemesh.cli.store.ProjectDatabases;
import net.statemesh.cli.volumes.BucketOptions;
import net.statemesh.machine.Json;

/** A folder in the customer's own bucket, and a new Secret with its credentials. */
record CustomerBucket(String url, BackupAccess access, String secret) {
    static final String HELP =
            "The credentials of your own bucket come from AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_REGION.";

    private static final int SUFFIX_LENGTH = 8;

    CustomerBucket {
        if (access.virtualHosted()) {
            throw new StateMeshException(
                    CliErrors.USAGE, "--addressing-style is 'virtual', but databases support only 'path'.");
        }
    }

    /** Without a passphrase, the zone generates one. */
    static CustomerBucket forBackups(
            String database, String typed, BucketOptions options, Map<String, String> variables) {
        String url = BucketOptions.url("--backup-to", typed, variables);
        return new CustomerBucket(url, options.permanentAccess(url, variables), secretName(database));
    }

    static CustomerBucket forRestore(
            String database, String typed, BucketOptions options, Map<String, String> variables) {
        String url = BucketOptions.url("--from", typed, variables);
        BackupAccess access = options.permanentAccess(url, variables);
        if (access.passphrase().isEmpty()) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "STATEMESH_BACKUP_PASSPHRASE is not set, and the backups cannot be read without it.",
                    "in the zone that wrote them: statemesh databases backups NAME --show-passphrase");
        }
        return new CustomerBucket(url, access, secretName(database));
    }

    /** Each command stores a new Secret, so that one that fails leaves the credentials in use unchanged. */
    private static String secretName(String database) {
        return secretPrefix(database) + UUID.randomUUID().toString().substring(0, SUFFIX_LENGTH);
    }

    static String secretPrefix(String database) {
        return DatabaseSecret.name(database) + ".bucket-";
    }

    DatabaseSpec.OwnBucket reference() {
        return new DatabaseSpec.OwnBucket(url, access.region(), secret);
    }

    /** Stores the Secrets, writes the Database that refers to them, and makes it their owner. */
    static DatabaseView storeFor(
            ProjectDatabases databases, List<CustomerBucket> buckets, Supplier<DatabaseView> write) {
        buckets.forEach(bucket -> databases.api().create(ApiPaths.secrets(databases.project()), bucket.secretObject()));
        DatabaseView database;
        try {
            database = write.get();
        } catch (StateMeshException e) {
            // After a transient failure, the write may have succeeded.
            if (!ObjectStates.isPassing(e)) {
                buckets.forEach(bucket -> databases.api().delete(databases.secretPath(bucket.secret)));
            }
            throw e;
        }
        ObjectNode patch = Json.object();
        ApiObjects.addOwner(patch, ApiGroup.API_VERSION, "Database", database.name(), database.uid());
        buckets.forEach(bucket -> databases.api().mergePatch(databases.secretPath(bucket.secret), patch));
        return database;
    }

    private ObjectNode secretObject() {
        ObjectNode object = Json.object().put("apiVersion", "v1").put("kind", "Secret");
        object.putObject("metadata").put("name", secret);
        ObjectNode data = object.putObject("data");
        Map.of(
                        DatabaseSecret.ACCESS_KEY,
                        access.accessKey(),
                        DatabaseSecret.SECRET_KEY,
                        access.secretKey(),
                        DatabaseSecret.CA_BUNDLE,
                        access.caBundle(),
                        DatabaseSecret.PASSPHRASE,
                        access.passphrase())
                .forEach((key, value) -> {
                    if (!value.isEmpty()) {
                        data.put(key, value.getBytes(StandardCharsets.UTF_8));
                    }
                });
        return object;
    }
}
