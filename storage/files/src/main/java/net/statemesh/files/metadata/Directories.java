// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.metadata;

import java.util.List;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.DirectoryEntry;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.Extent;
import net.statemesh.files.model.Fact;
import net.statemesh.files.model.Inode;
import net.statemesh.files.model.Request;

/** The rules for names. */
final class Directories {
    private static final int PAGE = 256;
    private static final int MAX_LINKS = 65_000;
    private static final int MAX_TARGET_BYTES = 4095;
    private static final int SET_GID = 02000;

    private Directories() {}

    static void lookup(Transaction tx, Request.Lookup request) {
        DirectoryEntry entry = tx.entry(request.parent(), request.name());
        if (entry.exists()) {
            tx.facts().add(new Fact.Attributes(tx.inode(entry.inode())));
        }
        tx.facts().add(new Fact.Named(request.parent(), entry, 0));
    }

    static void list(Transaction tx, Request.ListDirectory request) {
        List<Row> rows = tx.records().scan(RecordKeys.entries(request.inode(), request.after()), PAGE);
        List<DirectoryEntry> entries =
                rows.stream().map(row -> row.decode(DirectoryEntry.class)).toList();
        tx.records()
                .prefetch(entries.stream()
                        .map(entry -> RecordKeys.inode(entry.inode()))
                        .toList());
        for (DirectoryEntry entry : entries) {
            tx.facts().add(new Fact.Attributes(tx.inode(entry.inode())));
            tx.facts().add(new Fact.Named(request.inode(), entry, 0));
        }
        long last = rows.size() < PAGE
                ? Long.MAX_VALUE
                : RecordKeys.number(rows.getLast().key(), 1);
        tx.facts().add(new Fact.Listed(request.inode(), request.after(), last));
    }

    static long create(Transaction tx, Request.Create request) {
        Inode parent = requireFree(tx, request.parent(), request.name());
        if (request.target().length() > MAX_TARGET_BYTES) {
            throw Errno.ENAMETOOLONG.exception();
        }
        Totals totals = tx.totals();
        if (totals.quota().inodes() > 0 && totals.inodes() >= totals.quota().inodes()) {
            throw Errno.EDQUOT.exception();
        }
        tx.setTotals(totals.skipInodes(1).plus(0, 1, 0, 0));
        Inode inode = Inode.create(
                totals.nextInode(),
                request.mode(),
                request.uid(),
                request.gid(),
                request.device(),
                parent.id(),
                request.target(),
                tx.now());
        if ((parent.mode() & SET_GID) != 0) {
            inode = inode.withOwner(inode.mode() | (inode.isDirectory() ? SET_GID : 0), inode.uid(), parent.gid());
        }
        tx.put(inode);
        tx.put(parent.id(), new DirectoryEntry(request.name(), inode.id(), inode.type()), 0);
        touch(tx, parent, inode.isDirectory() ? 1 : 0);
        // The client learns that the new inode is empty, and so never has to ask.
        tx.facts()
                .add(
                        inode.isDirectory()
                                ? new Fact.Listed(inode.id(), DirectoryEntry.START, Long.MAX_VALUE)
                                : new Fact.Mapped(inode.id(), List.of(Extent.hole(0, Extent.MAX_FILE_BYTES))));
        return inode.id();
    }

    static void link(Transaction tx, Request.Link request) {
        Inode inode = tx.inode(request.inode());
        Inode parent = requireFree(tx, request.parent(), request.name());
        if (inode.isDirectory()) {
            throw Errno.EPERM.exception();
        }
        if (inode.links() == 0 || inode.links() >= MAX_LINKS) {
            throw (inode.links() == 0 ? Errno.ENOENT : Errno.EMLINK).exception();
        }
        tx.put(inode.withLinks(inode.links() + 1, 0).changedAt(tx.now()));
        tx.put(parent.id(), new DirectoryEntry(request.name(), inode.id(), inode.type()), 0);
        touch(tx, parent, 0);
    }

    static void remove(Transaction tx, Request.Remove request) {
        Inode parent = directory(tx, request.parent());
        Inode inode = tx.inode(existing(tx, parent.id(), request.name()).inode());
        unlink(tx, inode, request.directory());
        tx.put(parent.id(), DirectoryEntry.absent(request.name()), inode.id());
        touch(tx, parent, inode.isDirectory() ? -1 : 0);
    }

    static void rename(Transaction tx, Request.Rename request) {
        boolean exchange = request.flags() == Request.Rename.EXCHANGE;
        if (request.flags() != 0 && request.flags() != Request.Rename.NO_REPLACE && !exchange) {
            throw Errno.EINVAL.exception();
        }
        long from = directory(tx, request.parent()).id();
        long to = directory(tx, request.newParent()).id();
        DirectoryEntry source = existing(tx, from, request.name());
        DirectoryEntry target =
                exchange ? existing(tx, to, request.newName()) : tx.entry(to, requireValid(request.newName()));
        if (target.exists() && request.flags() == Request.Rename.NO_REPLACE) {
            throw Errno.EEXIST.exception();
        }
        if (source.inode() == target.inode()) {
            return;
        }
        int sourceLinks = source.type() == Inode.DIRECTORY ? 1 : 0;
        int targetLinks = target.type() == Inode.DIRECTORY ? 1 : 0;
        move(tx, tx.inode(source.inode()), to);
        if (exchange) {
            move(tx, tx.inode(target.inode()), from);
        } else if (target.exists()) {
            unlink(tx, tx.inode(target.inode()), sourceLinks == 1);
        }
        tx.put(
                from,
                exchange
                        ? new DirectoryEntry(source.name(), target.inode(), target.type())
                        : DirectoryEntry.absent(source.name()),
                source.inode());
        tx.put(to, new DirectoryEntry(target.name(), source.inode(), source.type()), target.inode());
        touch(tx, tx.inode(from), (exchange ? targetLinks : 0) - sourceLinks);
        touch(tx, tx.inode(to), sourceLinks - targetLinks);
    }

    /** The kernel checks for loops too, but does not know what other nodes have renamed. */
    private static void move(Transaction tx, Inode inode, long newParent) {
        if (inode.isDirectory()) {
            for (long above = newParent;
                    above != Inode.ROOT;
                    above = tx.inode(above).parent()) {
                if (above == inode.id()) {
                    throw Errno.EINVAL.exception();
                }
            }
        }
        tx.put(inode.withLinks(inode.links(), inode.isDirectory() ? newParent : 0)
                .changedAt(tx.now()));
    }

    /** An inode without names becomes an orphan, which the service removes when no client has it open. */
    private static void unlink(Transaction tx, Inode inode, boolean asDirectory) {
        if (inode.isDirectory() != asDirectory) {
            throw (asDirectory ? Errno.ENOTDIR : Errno.EISDIR).exception();
        }
        if (asDirectory
                && !tx.records()
                        .scan(RecordKeys.entries(inode.id(), DirectoryEntry.START), 1)
                        .isEmpty()) {
            throw Errno.ENOTEMPTY.exception();
        }
        int links = asDirectory ? 0 : inode.links() - 1;
        tx.put(inode.withLinks(links, inode.parent()).changedAt(tx.now()));
        if (links == 0) {
            tx.records().put(RecordKeys.orphan(inode.id()), true);
            tx.setTotals(tx.totals().plus(-inode.usedBytes(), -1, inode.usedBytes(), 0));
        }
    }

    private static void touch(Transaction tx, Inode directory, int moreLinks) {
        tx.put(directory
                .withLinks(directory.links() + moreLinks, directory.parent())
                .modifiedAt(tx.now()));
    }

    private static Inode requireFree(Transaction tx, long parent, Bytes name) {
        Inode directory = directory(tx, parent);
        if (tx.entry(parent, requireValid(name)).exists()) {
            throw Errno.EEXIST.exception();
        }
        return directory;
    }

    private static Bytes requireValid(Bytes name) {
        if (!DirectoryEntry.isValid(name)) {
            throw (name.length() > DirectoryEntry.MAX_NAME_BYTES ? Errno.ENAMETOOLONG : Errno.EINVAL).exception();
        }
        return name;
    }

    private static DirectoryEntry existing(Transaction tx, long parent, Bytes name) {
        DirectoryEntry entry = tx.entry(parent, name);
        if (!entry.exists()) {
            throw Errno.ENOENT.exception();
        }
        return entry;
    }

    private static Inode directory(Transaction tx, long id) {
        Inode inode = tx.inode(id);
        if (!inode.isDirectory() || inode.links() == 0) {
            throw (inode.isDirectory() ? Errno.ENOENT : Errno.ENOTDIR).exception();
        }
        return inode;
    }
}
