// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.billing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.ZoneFolder;

/**
 * The file {@code ledger.json}: what a control machine has last taken from the {@link LedgerStore}. It is not backed up.
 *
 * @param digest identifies the billing settings and the settler's key
 * @param isOrigin whether this machine may fill an empty database
 * @param address where Patroni listens; empty while the machine runs plain PostgreSQL or none
 */
public record LedgerRecord(
        int format, String digest, boolean isOrigin, String address, int majorVersion, String replicationPassword) {
    static final int FORMAT = 1;
    static final LedgerRecord UNSHARED = new LedgerRecord(FORMAT, "", true, "", 0, "");

    public LedgerRecord {
        if (format != FORMAT) {
            throw new IllegalArgumentException("the format is " + format + ", but this version reads only " + FORMAT);
        }
    }

    public static LedgerRecord in(ZoneFolder folder) {
        try {
            return Files.isReadable(file(folder))
                    ? JsonFile.read(file(folder), LedgerRecord.class).orElse(UNSHARED)
                    : UNSHARED;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Path file(ZoneFolder folder) {
        return folder.root().resolve("ledger.json");
    }

    public boolean isReplicated() {
        return !address.isEmpty();
    }

    @Override
    public String toString() {
        return "LedgerRecord[address=" + address + "]";
    }
}
