// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.files;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.api.files.FileSystemSpec;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.cli.store.FileSystemErrors;
import net.statemesh.cli.volumes.BucketOptions;

/** The passphrase and the bucket keys in the environment. They are not options, because other users of the machine can see arguments. */
record Credentials(Map<String, String> variables) {
    static final String PASSPHRASE = "STATEMESH_FILES_PASSPHRASE";

    Optional<String> passphrase() {
        return BucketOptions.value(variables, PASSPHRASE);
    }

    /** Returns the keys and connection settings for a bucket. */
    BackupAccess bucket(BucketOptions options, String url, BackupAccess defaults) {
        for (String variable : List.of(FileSystemNames.ACCESS_KEY, FileSystemNames.SECRET_KEY)) {
            if (BucketOptions.value(variables, variable).isEmpty()) {
                throw new StateMeshException(
                        FileSystemErrors.INVALID,
                        variable + " is not set, and " + url + " needs a key.",
                        "export " + FileSystemNames.ACCESS_KEY + "=… " + FileSystemNames.SECRET_KEY + "=…");
            }
        }
        return options.access(url, variables, Optional.of(defaults));
    }

    /** Returns the entries for the file system's Secret. Empty ones replace those of an earlier key. */
    static Map<String, String> entries(BackupAccess access) {
        return Map.of(
                FileSystemNames.ACCESS_KEY, access.accessKey(),
                FileSystemNames.SECRET_KEY, access.secretKey(),
                FileSystemNames.SESSION_TOKEN, access.sessionToken(),
                FileSystemNames.CA_BUNDLE, access.caBundle());
    }

    /** The inverse of {@link #entries}. */
    static BackupAccess stored(FileSystemSpec.OwnBucket bucket, Map<String, String> entries) {
        return new BackupAccess(
                bucket.region(),
                entries.getOrDefault(FileSystemNames.ACCESS_KEY, ""),
                entries.getOrDefault(FileSystemNames.SECRET_KEY, ""),
                "",
                entries.getOrDefault(FileSystemNames.SESSION_TOKEN, ""),
                entries.getOrDefault(FileSystemNames.CA_BUNDLE, ""),
                bucket.virtualHosted());
    }

    @Override
    public String toString() {
        return "Credentials";
    }
}
