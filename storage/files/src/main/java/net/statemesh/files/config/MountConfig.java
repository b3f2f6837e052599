// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.config;

import static java.util.Objects.requireNonNull;

import java.nio.file.Path;
import java.time.Duration;

/**
 * The settings of a mount.
 *
 * @param service the metadata service's {@code HOST:PORT}; if empty, the bucket's objects are mounted read-only
 *     under their own names
 * @param clientName identifies this mount in the file system's status
 * @param cacheFolder a folder that only this mount uses
 * @param cacheBytes the limit of the disk cache; 0 turns it off
 * @param timeoutSeconds how long a system call waits for the service or the bucket before it fails with EIO; 0
 *     selects 120
 */
public record MountConfig(
        Path mountPoint,
        String service,
        String clientName,
        Path cacheFolder,
        long cacheBytes,
        boolean readOnly,
        int timeoutSeconds) {
    private static final int DEFAULT_TIMEOUT_SECONDS = 120;

    public MountConfig {
        mountPoint = mountPoint.toAbsolutePath().normalize();
        cacheFolder = cacheFolder.toAbsolutePath().normalize();
        requireNonNull(clientName, "clientName is missing");
        if (!service.isEmpty()) {
            var _ = Addresses.parse("service", service);
        }
        if (cacheFolder.startsWith(mountPoint)) {
            throw FilesErrors.config("cacheFolder", cacheFolder, "outside the mount point");
        }
        if (cacheBytes < 0) {
            throw FilesErrors.config("cacheBytes", cacheBytes, "0 or more");
        }
        if (timeoutSeconds < 0) {
            throw FilesErrors.config("timeoutSeconds", timeoutSeconds, "0 or more");
        }
    }

    public Duration timeout() {
        return Duration.ofSeconds(timeoutSeconds == 0 ? DEFAULT_TIMEOUT_SECONDS : timeoutSeconds);
    }
}
