// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.store;

import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.files.model.Bytes;

/**
 * Names one backup of the metadata. Its index is written after its parts, so a backup whose index is listed was written
 * completely.
 *
 * @param number rises by one with each backup of a database
 * @param owner identifies the database; a rebuild chooses a new owner
 * @param full whether it has all records, and not only those that changed since the previous number
 */
public record BackupName(long number, long owner, boolean full) {
    private static final String INDEXES = "metadata/indexes/";
    private static final String PARTS = "metadata/parts/";
    private static final Pattern INDEX = Pattern.compile("(\\p{XDigit}{16})-(\\p{XDigit}{16})-(full|changes)");
    private static final Pattern PART = Pattern.compile("(\\p{XDigit}{16})-\\p{XDigit}{32}");

    /** Returns the backups with an index, oldest first. */
    public static List<BackupName> list(ObjectStore store) throws IOException {
        return store.names(INDEXES).stream()
                .map(INDEX::matcher)
                .filter(Matcher::matches)
                .map(name -> new BackupName(
                        HexFormat.fromHexDigitsToLong(name.group(1)),
                        HexFormat.fromHexDigitsToLong(name.group(2)),
                        name.group(3).equals("full")))
                .toList();
    }

    /** Deletes the parts of all backups with lower numbers, including those that never got an index. */
    public static void deleteParts(ObjectStore store, long beforeNumber) throws IOException {
        for (String name : store.names(PARTS)) {
            Matcher part = PART.matcher(name);
            if (part.matches() && HexFormat.fromHexDigitsToLong(part.group(1)) < beforeNumber) {
                store.delete(PARTS + name);
            }
        }
    }

    public static long countParts(ObjectStore store, long first, long last) throws IOException {
        return store.names(PARTS).stream()
                .map(PART::matcher)
                .filter(Matcher::matches)
                .mapToLong(part -> HexFormat.fromHexDigitsToLong(part.group(1)))
                .filter(number -> number >= first && number <= last)
                .count();
    }

    public String index() {
        return INDEXES + HexFormat.of().toHexDigits(number) + "-"
                + HexFormat.of().toHexDigits(owner) + (full ? "-full" : "-changes");
    }

    public String part(Bytes id) {
        return PARTS + HexFormat.of().toHexDigits(number) + "-" + id.hex();
    }

    /** Deletes only the index. */
    public void delete(ObjectStore store) throws IOException {
        store.delete(index());
    }
}
