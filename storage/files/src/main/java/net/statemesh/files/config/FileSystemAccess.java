// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.config;

import static java.util.Objects.requireNonNull;

import java.util.Objects;
import net.statemesh.s3.S3Access;

/**
 * The secret that opens a file system. Its holder can read and change all files, and administer the file system.
 *
 * @param url {@code https://HOST/BUCKET/FOLDER}, where the folder is optional
 * @param passphrase empty for a mount of existing objects
 * @param privateEndpoints allows plain HTTP and private addresses; zones set it and rely on the pod's network guards
 */
public record FileSystemAccess(String url, S3Access s3, String passphrase, boolean privateEndpoints) {
    public FileSystemAccess {
        url = requireNonNull(url, "url is missing").replaceFirst("/+$", "");
        requireNonNull(s3, "s3 is missing");
        passphrase = Objects.requireNonNullElse(passphrase, "");
    }

    public FileSystemAccess withPrivateEndpoints(boolean allowed) {
        return new FileSystemAccess(url, s3, passphrase, allowed);
    }

    @Override
    public String toString() {
        return "FileSystemAccess[" + url + "]";
    }
}
