// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.cli.Environment;
import net.statemesh.cli.volumes.BucketOptions;
import net.statemesh.launcher.backup.ZoneBackupErrors;
import picocli.CommandLine.Mixin;

/** How {@code zone backup} and {@code zone restore} reach a bucket. */
final class ZoneBucketOptions {
    static final String HELP =
            "A bucket's URL is s3://BUCKET/FOLDER or https://HOST/BUCKET/FOLDER. Its credentials come from AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_REGION.";

    @Mixin
    private final BucketOptions bucket = new BucketOptions();

    static boolean isUrl(String location) {
        return location.contains("://");
    }

    static String url(Environment environment, String location) {
        return BucketOptions.url("the URL", location, environment.variables());
    }

    boolean isGiven() {
        return bucket.isGiven();
    }

    BackupAccess access(Environment environment, String url, String passphrase) {
        Map<String, String> variables = environment.variables();
        for (String name : List.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY")) {
            if (BucketOptions.value(variables, name).isEmpty()) {
                throw new StateMeshException(
                        ZoneBackupErrors.BUCKET,
                        name + " is not set.",
                        "export AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY in a root shell, because sudo does not pass them on");
            }
        }
        return changed(environment, url, new BackupAccess("us-east-1", "", "", ""), passphrase);
    }

    /** Returns the stored access with the passphrase, and with what the options and the environment override. */
    BackupAccess changed(Environment environment, String url, BackupAccess stored, String passphrase) {
        Map<String, String> variables = new HashMap<>(environment.variables());
        // The passphrase of volume backups must never protect a zone backup.
        variables.remove("STATEMESH_BACKUP_PASSPHRASE");
        return bucket.access(
                url,
                variables,
                Optional.of(new BackupAccess(
                        stored.region(),
                        stored.accessKey(),
                        stored.secretKey(),
                        passphrase,
                        stored.sessionToken(),
                        stored.caBundle(),
                        stored.virtualHosted())));
    }
}
