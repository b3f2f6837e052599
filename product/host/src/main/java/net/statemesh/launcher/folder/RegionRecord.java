// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.folder;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.AtomicFile;

/**
 * The file {@code region/region.json}. It exists only where the region service runs.
 *
 * @param folders for a local region, the folders of its zones; the first one runs the chain
 */
public record RegionRecord(int format, String region, List<String> folders) {
    private static final int FORMAT = 1;

    public RegionRecord {
        if (format != FORMAT) {
            throw new IllegalArgumentException("it has format " + format + ", and this version reads format " + FORMAT);
        }
        folders = List.copyOf(folders);
    }

    public static Path file(ZoneFolder folder) {
        return home(folder).resolve("region.json");
    }

    /** Returns the folder of the region service. */
    public static Path home(ZoneFolder folder) {
        return folder.root().resolve("region");
    }

    public static Optional<RegionRecord> in(ZoneFolder folder) {
        try {
            return JsonFile.read(file(folder), RegionRecord.class);
        } catch (IOException e) {
            throw new UncheckedIOException(file(folder) + " cannot be read", e);
        }
    }

    public static void write(ZoneFolder folder, String region, List<ZoneFolder> members) throws IOException {
        JsonFile.write(
                file(folder),
                new RegionRecord(
                        FORMAT,
                        region,
                        members.stream().map(member -> member.root().toString()).toList()));
        // It holds no secret, and the commands of an ordinary user read it.
        Files.setPosixFilePermissions(file(folder), AtomicFile.READABLE_BY_ALL);
        Files.setPosixFilePermissions(home(folder), PosixFilePermissions.fromString("rwx--x--x"));
    }

    /** Returns the zones of the local region that this zone belongs to. A copied folder belongs to none. */
    public static List<ZoneFolder> members(ZoneFolder folder) {
        List<ZoneFolder> members = in(folder).map(RegionRecord::folders).orElse(List.of()).stream()
                .map(path -> new ZoneFolder(Path.of(path)))
                .toList();
        return members.contains(folder) ? members : List.of();
    }

    /** Returns the existing zones that use this zone's chain, followed by this zone. A damaged file must not keep a zone from stopping. */
    public static List<ZoneFolder> withDependents(ZoneFolder folder) {
        try {
            return Stream.concat(
                            members(folder).stream()
                                    .filter(other -> !other.equals(folder)
                                            && members(other).indexOf(folder) == 0),
                            Stream.of(folder))
                    .toList();
        } catch (StateMeshException _) {
            return List.of(folder);
        }
    }
}
