// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.files.config.Addresses;
import net.statemesh.files.config.FileSystemAccess;
import net.statemesh.files.config.FilesErrors;
import net.statemesh.files.model.Call;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.ErrnoException;
import net.statemesh.files.model.Fact;
import net.statemesh.files.model.FsckReport;
import net.statemesh.files.model.GcReport;
import net.statemesh.files.model.Message;
import net.statemesh.files.model.Quota;
import net.statemesh.files.model.Request;
import net.statemesh.files.model.Status;
import net.statemesh.files.store.Keys;
import net.statemesh.files.store.Label;
import net.statemesh.files.store.ObjectStore;
import net.statemesh.files.store.S3Store;
import net.statemesh.files.wire.Channel;

/**
 * Administers a file system through its metadata service. Each call uses a new connection, so an instance outlives
 * restarts of the service.
 */
public final class FileSystemAdmin implements AutoCloseable {
    /** How long garbage collection waits before it marks a new object as dead, and again before it deletes it. */
    public static final Duration DEFAULT_GRACE = Duration.ofDays(1);

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration QUERY_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration MAINTENANCE_TIMEOUT = Duration.ofDays(1);

    private final String address;
    private final SSLContext tls;
    private final Set<Channel> open = ConcurrentHashMap.newKeySet();

    FileSystemAdmin(Keys keys, String address) {
        var _ = Addresses.parse("The service's address", address);
        this.address = address;
        tls = keys.tls();
    }

    /** Reads the keys from the bucket. The address is {@code HOST:PORT}. */
    public static FileSystemAdmin connect(FileSystemAccess access, String address) {
        try (ObjectStore store = new S3Store(access)) {
            return new FileSystemAdmin(Label.read(store).unlock(access.passphrase()), address);
        } catch (IOException e) {
            throw FilesErrors.bucket(e);
        }
    }

    public Status status() {
        return call(new Request.GetStatus(), QUERY_TIMEOUT)
                .first(Fact.Reported.class)
                .status();
    }

    /** A quota below the current usage prevents growth, and removes nothing. */
    public void setQuota(Quota quota) {
        call(new Request.SetQuota(quota), QUERY_TIMEOUT);
    }

    /** Moves staged data into the bucket and backs up the metadata there. */
    public void backUp() {
        call(new Request.BackUp(), MAINTENANCE_TIMEOUT);
    }

    /**
     * Checks a snapshot of the file system, while it stays in use.
     *
     * @param path the file or directory to check; only {@code /} also checks usage and the link counts of files
     * @param readData whether every block is downloaded and authenticated
     * @param repair whether wrong usage counters are corrected
     */
    public FsckReport fsck(String path, boolean readData, boolean repair) {
        return call(new Request.Check(path, readData, repair), MAINTENANCE_TIMEOUT)
                .first(Fact.Checked.class)
                .report();
    }

    /**
     * Marks the unreferenced objects older than {@code grace}, and deletes those that an earlier run marked at least
     * that long ago. An error stops the run.
     */
    public GcReport gc(boolean dryRun, Duration grace) {
        if (grace.isNegative()) {
            throw FilesErrors.config("The grace period", grace, "0 or more");
        }
        return call(new Request.CollectGarbage(dryRun, grace.toMillis()), MAINTENANCE_TIMEOUT)
                .first(Fact.Collected.class)
                .report();
    }

    private Message call(Request request, Duration timeout) {
        try (Channel channel = Channel.connect(Addresses.parse("address", address), tls, CONNECT_TIMEOUT, timeout)) {
            open.add(channel);
            try {
                channel.send(List.of(new Call(1, request)));
                return channel.receive(Message.class).orThrow();
            } finally {
                open.remove(channel);
            }
        } catch (ErrnoException e) {
            throw new StateMeshException(
                    e.errno() == Errno.ENOENT ? FilesErrors.CONFIG : FilesErrors.MAINTENANCE,
                    "The operation failed: " + e.detail() + ".",
                    "remove the cause, and repeat the command");
        } catch (IOException e) {
            throw FilesErrors.unreachable(address, e);
        }
    }

    /** Aborts the calls in progress. The service finishes their work. */
    @Override
    public void close() {
        open.forEach(Channel::close);
    }
}
