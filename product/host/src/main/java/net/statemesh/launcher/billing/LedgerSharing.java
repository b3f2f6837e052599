// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.billing;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.folder.BillingRecord;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.host.Host;
import net.statemesh.machine.AtomicFile;
import net.statemesh.postgres.PatroniMember;
import net.statemesh.postgres.PostgresServer;

/**
 * Keeps a control machine's billing files equal to those of the others, and hands its database over to Patroni once the
 * zone has a second machine. Every step can be repeated.
 *
 * @param address the machine's mesh address
 */
public record LedgerSharing(LedgerDatabase database, LedgerStore store, String machine, String address) {
    /** Publishes the settings of a zone's only control machine, so that a second one can join. */
    public void publishAlone(boolean isRestored) throws IOException {
        if (!BillingRecord.isIn(folder())) {
            return;
        }
        if (!hasData()) {
            Files.deleteIfExists(LedgerRecord.file(folder()));
        }
        Optional<SharedBilling> present = store.settings();
        boolean isReplicated = LedgerRecord.in(folder()).isReplicated();
        if (present.isPresent() && (isRestored || !isReplicated)) {
            store.reset();
        }
        SharedBilling own = own();
        store.publish(own, present.isEmpty());
        record(own, own.digest(), isReplicated);
        register(own);
    }

    /** Returns whether {@link #exchange} has something to do. */
    public boolean isDue() {
        LedgerRecord record = LedgerRecord.in(folder());
        return store.digest().map(digest -> !digest.equals(record.digest())).orElse(BillingRecord.isIn(folder()))
                || (database.server().isPresent() && !(record.isReplicated() && store.hasMember(machine)));
    }

    /**
     * Publishes the settings if a command has changed them on this machine, and otherwise takes the zone's.
     *
     * @param plainServer is closed before Patroni adopts its data
     */
    public void exchange(Closeable plainServer) throws IOException {
        Optional<SharedBilling> published = publishChanges();
        if (published.isEmpty()) {
            return;
        }
        SharedBilling shared = published.get();
        if (shared.hasOwnDatabase()) {
            prepareServer(shared, plainServer);
        }
        if (!SharedBilling.digestIn(folder()).equals(Optional.of(shared.digest()))
                && (BillingRecord.isIn(folder()) || !shared.hasLoopbackDatabase())) {
            // Without a digest, an interrupted copy is not mistaken for a change.
            record(shared, "", shared.hasOwnDatabase());
            shared.settings().save(folder());
            PrivateFile.write(BillingRecord.settlerKey(folder()), shared.settlerKey());
        }
        record(shared, shared.digest(), shared.hasOwnDatabase());
        register(shared);
    }

    private Optional<SharedBilling> publishChanges() throws IOException {
        Optional<SharedBilling> present = store.settings();
        String taken = LedgerRecord.in(folder()).digest();
        boolean isChanged = !taken.isEmpty()
                && !SharedBilling.digestIn(folder()).orElse(taken).equals(taken);
        if (!BillingRecord.isIn(folder()) || (present.isPresent() && !isChanged)) {
            return present;
        }
        SharedBilling own = own();
        SharedBilling next = present.map(shared -> shared.changedTo(own)).orElse(own);
        store.publish(next, present.isEmpty());
        return Optional.of(next);
    }

    private void prepareServer(SharedBilling shared, Closeable plainServer) throws IOException {
        Host.requirePackages(LedgerDatabase.REPLICATION_PACKAGES, false, _ -> {});
        PostgresServer server = database.ownServer();
        if (hasData() && !LedgerRecord.in(folder()).isReplicated() && !PatroniMember.hasRun(server)) {
            if (!shared.origin().equals(machine)) {
                throw new StateMeshException(
                        BillingErrors.LEDGER_DIVERGED,
                        "The zone's ledger comes from " + shared.origin() + ", but " + server.home()
                                + " holds another one.",
                        "move that folder away, and this machine copies the zone's ledger");
            }
            plainServer.close();
            PatroniMember.adopt(server, shared.replicationPassword());
        }
        Files.createDirectories(server.home(), PosixFilePermissions.asFileAttribute(AtomicFile.PROGRAM));
        PrivateFile.write(server.passwordFile(), shared.password());
    }

    private SharedBilling own() throws IOException {
        String password = LedgerRecord.in(folder()).replicationPassword();
        return SharedBilling.of(database, machine, password.isEmpty() ? PostgresServer.newPassword() : password);
    }

    private void record(SharedBilling shared, String digest, boolean isReplicated) throws IOException {
        JsonFile.write(
                LedgerRecord.file(folder()),
                new LedgerRecord(
                        LedgerRecord.FORMAT,
                        digest,
                        shared.origin().equals(machine),
                        isReplicated ? address : "",
                        shared.majorVersion(),
                        shared.replicationPassword()));
    }

    private void register(SharedBilling shared) {
        if (LedgerRecord.in(folder()).isReplicated()) {
            store.addMember(machine);
        }
        store.configure(shared.digest());
    }

    private boolean hasData() {
        return Files.exists(database.ownServer().data());
    }

    private ZoneFolder folder() {
        return database.folder();
    }
}
