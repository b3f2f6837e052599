// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.metadata;

import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.Fact;
import net.statemesh.files.model.Inode;
import net.statemesh.files.model.Message;
import net.statemesh.files.model.Quota;
import net.statemesh.files.model.Request;

/** Executes the requests that read or change files. The kernel of the client has already checked the permissions. */
public final class Rules {
    private static final int ROOT_MODE = Inode.DIRECTORY | 01777;

    private Rules() {}

    public static void initialize(Transaction tx) {
        tx.put(Inode.create(Inode.ROOT, ROOT_MODE, 0, 0, 0, Inode.ROOT, Bytes.EMPTY, tx.now()));
        tx.setTotals(new Totals(Inode.ROOT + 1, 0, 1, 0, 0, Quota.NONE));
    }

    /** Returns the {@link Message#result}, or throws {@link ErrnoException}. */
    public static long execute(Transaction tx, long session, Request request) {
        switch (request) {
            case Request.GetInode get -> tx.facts().add(new Fact.Attributes(tx.inode(get.inode())));
            case Request.Lookup lookup -> Directories.lookup(tx, lookup);
            case Request.ListDirectory list -> Directories.list(tx, list);
            case Request.Create create -> {
                return Directories.create(tx, create);
            }
            case Request.Link link -> Directories.link(tx, link);
            case Request.Remove remove -> Directories.remove(tx, remove);
            case Request.Rename rename -> Directories.rename(tx, rename);
            case Request.GetExtents get -> Contents.map(tx, get);
            case Request.Write write -> {
                return Contents.write(tx, write) ? 0 : Message.REPEAT;
            }
            case Request.SetAttributes set -> {
                return Attributes.set(tx, set) ? 0 : Message.REPEAT;
            }
            case Request.SetXattr set -> Attributes.setXattr(tx, set);
            case Request.SetLock set -> Locks.set(tx, set.inode(), set.lock().of(session), set.test());
            case Request.ReleaseLocks release -> Locks.releaseHandle(tx, release.inode(), session, release.handle());
            case Request.Attach _,
                    Request.Renew _,
                    Request.Acknowledge _,
                    Request.HandOver _,
                    Request.Detach _,
                    Request.GetStatus _,
                    Request.SetQuota _,
                    Request.BackUp _,
                    Request.Check _,
                    Request.CollectGarbage _ -> throw Errno.EINVAL.because("not a file operation");
        }
        return 0;
    }
}
