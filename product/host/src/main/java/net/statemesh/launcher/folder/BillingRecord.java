// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.folder;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import net.statemesh.machine.AtomicFile;
import org.jspecify.annotations.Nullable;

/**
 * The billing settings of a local zone or a control machine. They include a password.
 *
 * @param database the URL of the administrator's database; empty if the zone runs PostgreSQL itself
 * @param pot the escrow as JSON; empty on the zone's own development chain
 * @param periodSeconds the period of the zone's first price list, or null for the default. It is then left out, because control machines
 *     of different releases compare digests of this record.
 */
public record BillingRecord(
        int format,
        String database,
        String pot,
        boolean sponsorsProjects,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer periodSeconds) {
    public static final int FORMAT = 1;

    public BillingRecord {
        if (format != FORMAT) {
            throw new IllegalArgumentException("the format is " + format + ", but this version reads only " + FORMAT);
        }
    }

    /** Also works for a user who may not read the settings. */
    public static boolean isIn(ZoneFolder folder) {
        return Files.isDirectory(home(folder)) && !Files.notExists(file(folder));
    }

    public static Optional<BillingRecord> in(ZoneFolder folder) {
        try {
            return JsonFile.read(file(folder), BillingRecord.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Everything in this folder is part of a backup. */
    public static Path home(ZoneFolder folder) {
        return folder.root().resolve("billing");
    }

    public static Path file(ZoneFolder folder) {
        return home(folder).resolve("settings.json");
    }

    public static Path settlerKey(ZoneFolder folder) {
        return home(folder).resolve("settler.key");
    }

    public void save(ZoneFolder folder) throws IOException {
        Files.createDirectories(home(folder), PosixFilePermissions.asFileAttribute(AtomicFile.PROGRAM));
        JsonFile.write(file(folder), this);
    }

    @Override
    public String toString() {
        return "BillingRecord[sponsorsProjects=" + sponsorsProjects + "]";
    }
}
