// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.config;

import static java.util.Objects.requireNonNull;

import java.nio.file.Path;
import net.statemesh.files.model.Quota;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a metadata service.
 *
 * @param home the folder of the database, on durable storage
 * @param listen {@code HOST:PORT}
 * @param quota replaces the stored quota at each start, unless it is null
 * @param rebuild allows an empty database to be filled from the backups in the bucket
 */
public record ServiceConfig(
        Path home, String listen, @Nullable Quota quota, boolean rebuild) {
    public ServiceConfig {
        requireNonNull(home, "home is missing");
        var _ = Addresses.parse("listen", listen);
    }
}
