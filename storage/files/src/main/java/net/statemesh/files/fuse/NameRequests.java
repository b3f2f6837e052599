// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.fuse;

import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.DirectoryEntry;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.ErrnoException;
import net.statemesh.files.model.Inode;
import net.statemesh.files.model.Request;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the requests for names and attributes. The deadline is taken before the operation, so it never outlasts the
 * lease that covered it.
 */
record NameRequests(Operations fs, Incoming in, Outgoing out, long deadline) {
    private static final int O_EXCL = 0200;
    private static final int DIRENT_BYTES = 24;
    private static final int TYPE_SHIFT = 12;

    private static final int SET_MODE = 1;
    private static final int SET_UID = 1 << 1;
    private static final int SET_GID = 1 << 2;
    private static final int SET_SIZE = 1 << 3;
    private static final int SET_ATIME = 1 << 4;
    private static final int SET_MTIME = 1 << 5;
    private static final int HAS_HANDLE = 1 << 6;

    /** The seconds that fit into a long of nanoseconds: the years 1678 to 2262. */
    private static final long MAX_SECONDS = 9_223_372_035L;

    long make(Bytes name, int mode, int device, Bytes target) {
        long inode =
                fs.change(in.unique(), new Request.Create(in.node(), name, mode, in.uid(), in.gid(), device, target));
        out.entry(fs.attributes(inode), deadline);
        return inode;
    }

    long create() {
        try {
            return make(in.name(16), in.u32(4), 0, Bytes.EMPTY);
        } catch (ErrnoException e) {
            // Another node was faster. After ESTALE the kernel looks the name up again, and checks the permissions of
            // that file.
            throw e.errno() == Errno.EEXIST && (in.u32(0) & O_EXCL) == 0 ? Errno.ESTALE.exception() : e;
        }
    }

    void link() {
        fs.change(in.unique(), new Request.Link(in.u64(0), in.node(), in.name(8)));
        out.entry(fs.attributes(in.u64(0)), deadline);
    }

    void rename(int namesOffset, int flags) {
        fs.change(
                in.unique(),
                new Request.Rename(in.node(), in.name(namesOffset), in.u64(0), in.secondName(namesOffset), flags));
    }

    void setAttributes() {
        Request.SetAttributes request = new Request.SetAttributes(
                in.node(),
                ifSet(SET_MODE, in.u32(68)),
                ifSet(SET_UID, in.u32(76)),
                ifSet(SET_GID, in.u32(80)),
                ifSet(SET_SIZE, in.u64(16)),
                ifSet(SET_ATIME, time(32, 56)),
                ifSet(SET_MTIME, time(40, 60)));
        fs.setAttributes((in.u32(0) & HAS_HANDLE) == 0 ? 0 : in.u64(8), request);
        out.attributes(fs.attributes(in.node()), deadline);
    }

    private <T> @Nullable T ifSet(int bit, T value) {
        return (in.u32(0) & bit) == 0 ? null : value;
    }

    private long time(int secondsOffset, int nanosOffset) {
        return TimeUnit.SECONDS.toNanos(Math.clamp(in.u64(secondsOffset), -MAX_SECONDS, MAX_SECONDS))
                + in.u32(nanosOffset);
    }

    void list(boolean withInodes) {
        long after = in.u64(8);
        List<Operations.Listed> entries = new ArrayList<>();
        if (after < 1) {
            entries.add(new Operations.Listed(new DirectoryEntry(Bytes.of("."), in.node(), Inode.DIRECTORY), 1, null));
        }
        if (after < DirectoryEntry.START) {
            entries.add(new Operations.Listed(
                    new DirectoryEntry(Bytes.of(".."), fs.attributes(in.node()).parent(), Inode.DIRECTORY),
                    DirectoryEntry.START,
                    null));
        }
        entries.addAll(fs.list(in.node(), Math.max(after, DirectoryEntry.START)));
        for (Operations.Listed listed : entries) {
            DirectoryEntry entry = listed.entry();
            int padding = -entry.name().length() & (Long.BYTES - 1);
            if (out.payloadBytes()
                            + (withInodes ? Outgoing.ENTRY_BYTES : 0)
                            + DIRENT_BYTES
                            + entry.name().length()
                            + padding
                    > in.u32(16)) {
                return;
            }
            if (withInodes && listed.inode() != null) {
                out.entry(listed.inode(), deadline);
            } else if (withInodes) {
                out.zeros(Outgoing.ENTRY_BYTES);
            }
            out.u64(entry.inode())
                    .u64(listed.position())
                    .u32(entry.name().length())
                    .u32(entry.type() >> TYPE_SHIFT)
                    .bytes(entry.name())
                    .zeros(padding);
        }
    }

    void setXattr() {
        Bytes name = in.name(8);
        // The kernel would not enforce a stored ACL, and tools fall back to the mode bits when they are refused.
        if (name.toString().startsWith("system.")) {
            throw Errno.EOPNOTSUPP.exception();
        }
        Bytes value = new Bytes(in.data(8 + name.length() + 1, in.u32(0)).toArray(ValueLayout.JAVA_BYTE));
        fs.change(in.unique(), new Request.SetXattr(in.node(), name, value, in.u32(4)));
    }

    void getXattr() {
        Bytes name = in.name(8);
        out.bytes(fs.attributes(in.node()).xattrs().stream()
                .filter(xattr -> xattr.name().equals(name))
                .findFirst()
                .orElseThrow(Errno.ENODATA::exception)
                .value());
        fitXattrBuffer();
    }

    void listXattrs() {
        for (Inode.Xattr xattr : fs.attributes(in.node()).xattrs()) {
            if (!xattr.name().toString().startsWith("trusted.") || Caller.isRoot(in)) {
                out.bytes(xattr.name()).zeros(1);
            }
        }
        fitXattrBuffer();
    }

    /** A caller with a buffer of size 0 asks for the size. */
    private void fitXattrBuffer() {
        int size = out.payloadBytes();
        if (in.u32(0) == 0) {
            out.clear().u32(size).u32(0);
        } else if (size > in.u32(0)) {
            throw Errno.ERANGE.exception();
        }
    }
}
