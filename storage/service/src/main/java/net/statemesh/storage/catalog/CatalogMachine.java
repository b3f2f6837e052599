// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.catalog;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import net.statemesh.block.catalog.Catalog;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.machine.AtomicFile;
import net.statemesh.storage.wire.Json;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;

/**
 * Adapts the {@link Catalog} to a Ratis state machine. Any thread may read {@link #content}. The leader authorizes and
 * tries a peer's commands before logging them.
 */
final class CatalogMachine extends BaseStateMachine {
    /** A Raft log entry. */
    record Entry(long atMillis, Command command) {}

    /** The content of a Raft snapshot. */
    record Content(long foundedAtMillis, List<VolumeState> volumes) {}

    private final SimpleStateMachineStorage snapshots = new SimpleStateMachineStorage();
    private Catalog catalog = new Catalog(List.of());
    private long foundedAtMillis;

    synchronized Content content() {
        return new Content(foundedAtMillis, catalog.volumes());
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage) throws IOException {
        super.initialize(server, group, storage);
        snapshots.init(storage);
        reinitialize();
    }

    @Override
    public void pause() {
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public synchronized void reinitialize() throws IOException {
        getLifeCycle().transition(LifeCycle.State.STARTING);
        SingleFileSnapshotInfo latest = snapshots.loadLatestSnapshot();
        if (latest != null) {
            Content content = Json.read(Files.readAllBytes(latest.getFile().getPath()), Content.class);
            catalog = new Catalog(content.volumes);
            foundedAtMillis = content.foundedAtMillis;
            setLastAppliedTermIndex(latest.getTermIndex());
        }
        getLifeCycle().transition(LifeCycle.State.RUNNING);
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return snapshots;
    }

    @Override
    public synchronized CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto logged = transaction.getLogEntry();
        Entry entry = Json.read(logged.getStateMachineLogEntry().getLogData().toByteArray(), Entry.class);
        foundedAtMillis = foundedAtMillis == 0 ? entry.atMillis : foundedAtMillis;
        catalog.apply(entry.command, entry.atMillis);
        updateLastAppliedTermIndex(logged.getTerm(), logged.getIndex());
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    /** Serves only as a read barrier: Ratis calls it once {@link #content} is up to date. */
    @Override
    public CompletableFuture<Message> query(Message request) {
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    @Override
    public synchronized long takeSnapshot() throws IOException {
        TermIndex last = getLastAppliedTermIndex();
        File file = snapshots.getSnapshotFile(last.getTerm(), last.getIndex());
        AtomicFile.write(file.toPath(), Json.bytes(content()), AtomicFile.OWNER_ONLY);
        snapshots.updateLatestSnapshot(new SingleFileSnapshotInfo(
                new FileInfo(file.toPath(), MD5FileUtil.computeAndSaveMd5ForFile(file)), last));
        return last.getIndex();
    }
}
