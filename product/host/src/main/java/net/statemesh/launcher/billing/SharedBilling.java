// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.billing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import net.statemesh.client.KeyFile;
import net.statemesh.cluster.Sha256;
import net.statemesh.launcher.folder.BillingRecord;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.machine.Json;
import net.statemesh.postgres.PostgresServer;

/**
 * What every control machine needs to run billing.
 *
 * @param origin the machine that had the ledger before it was replicated
 * @param password of the zone's own database, or empty
 */
record SharedBilling(
        BillingRecord settings,
        String settlerKey,
        String origin,
        int majorVersion,
        String password,
        String replicationPassword) {
    /** Reads a billed machine's files. It creates the database and the key that a new zone lacks. */
    static SharedBilling of(LedgerDatabase database, String machine, String replicationPassword) throws IOException {
        BillingRecord settings = BillingRecord.in(database.folder()).orElseThrow();
        Path key = BillingRecord.settlerKey(database.folder());
        var _ = settings.pot().isEmpty() ? KeyFile.readOrMake(key) : KeyFile.read(key);
        Optional<PostgresServer> own = database.server();
        if (own.isEmpty()) {
            return new SharedBilling(settings, Files.readString(key), machine, 0, "", "");
        }
        LedgerRecord record = LedgerRecord.in(database.folder());
        if (!record.isReplicated()) {
            own.get().initialize();
        }
        return new SharedBilling(
                settings,
                Files.readString(key),
                machine,
                record.isReplicated() ? record.majorVersion() : own.get().majorVersion(),
                own.get().url().password(),
                replicationPassword);
    }

    /** Returns the digest of a machine's files, unless one is missing. */
    static Optional<String> digestIn(ZoneFolder folder) throws IOException {
        if (Files.notExists(BillingRecord.settlerKey(folder))) {
            return Optional.empty();
        }
        String key = Files.readString(BillingRecord.settlerKey(folder));
        return BillingRecord.in(folder).map(settings -> digest(settings, key));
    }

    String digest() {
        return digest(settings, settlerKey);
    }

    private static String digest(BillingRecord settings, String key) {
        return Sha256.of(Json.tree(settings) + key);
    }

    /** Takes over changed settings. The origin changes only with the database. */
    SharedBilling changedTo(SharedBilling next) {
        return settings.database().equals(next.settings.database())
                ? new SharedBilling(next.settings, next.settlerKey, origin, majorVersion, password, replicationPassword)
                : next;
    }

    boolean hasOwnDatabase() {
        return settings.database().isEmpty();
    }

    /** Other machines cannot reach such a database. */
    boolean hasLoopbackDatabase() {
        return settings.database().matches("(?s)[^@]*@(localhost|127\\.[0-9.]+|\\[::1])[:/].*");
    }

    @Override
    public String toString() {
        return "SharedBilling[origin=" + origin + "]";
    }
}
