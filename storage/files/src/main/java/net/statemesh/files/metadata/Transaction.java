// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.metadata;

import java.util.ArrayList;
import java.util.List;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.DirectoryEntry;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.Fact;
import net.statemesh.files.model.Inode;
import org.jspecify.annotations.Nullable;

/**
 * The changes and facts of one request. Nothing reaches the underlying records until {@link #commit}, so a refused
 * request changes nothing.
 */
public final class Transaction {
    private final Overlay target;
    private final Overlay records;
    private final long nowNanos;
    private final List<Fact> facts = new ArrayList<>();
    private @Nullable Totals totals;

    public Transaction(Overlay target, long nowNanos) {
        this.target = target;
        this.nowNanos = nowNanos;
        records = new Overlay(target);
    }

    public Overlay records() {
        return records;
    }

    public long now() {
        return nowNanos;
    }

    public List<Fact> facts() {
        return facts;
    }

    public void commit() {
        if (totals != null) {
            records.put(RecordKeys.TOTALS, totals);
        }
        records.changes().forEach(target::apply);
    }

    public Totals totals() {
        return totals == null ? Totals.of(records) : totals;
    }

    public void setTotals(Totals changed) {
        totals = changed;
    }

    Inode inode(long id) {
        return records.find(RecordKeys.inode(id), Inode.class).orElseThrow(Errno.ESTALE::exception);
    }

    void put(Inode inode) {
        records.put(RecordKeys.inode(inode.id()), inode);
        facts.add(new Fact.Attributes(inode));
    }

    DirectoryEntry entry(long parent, Bytes name) {
        if (name.length() > DirectoryEntry.MAX_NAME_BYTES) {
            throw Errno.ENAMETOOLONG.exception();
        }
        return records.find(RecordKeys.entry(parent, name), DirectoryEntry.class)
                .orElseGet(() -> DirectoryEntry.absent(name));
    }

    void put(long parent, DirectoryEntry entry, long previous) {
        if (entry.exists()) {
            records.put(RecordKeys.entry(parent, entry.name()), entry);
        } else {
            records.delete(RecordKeys.entry(parent, entry.name()));
        }
        facts.add(new Fact.Named(parent, entry, previous));
    }
}
