// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.metadata;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.Inode;
import net.statemesh.files.model.Request;

/** The rules for chmod, chown, truncate, utimes and extended attributes. */
final class Attributes {
    /** Extended attributes are stored and cached with their inode. */
    private static final int MAX_XATTR_BYTES = 16 << 10;

    private static final int MAX_XATTRS = 128;

    private Attributes() {}

    /** Returns false if a truncation has more extents to remove. */
    static boolean set(Transaction tx, Request.SetAttributes request) {
        if (request.size() != null && !Contents.resize(tx, request.inode(), request.size())) {
            return false;
        }
        Inode inode = tx.inode(request.inode());
        int mode = request.mode() == null ? inode.mode() : inode.type() | (request.mode() & ~Inode.TYPE_MASK);
        tx.put(inode.withOwner(
                        mode,
                        Objects.requireNonNullElse(request.uid(), inode.uid()),
                        Objects.requireNonNullElse(request.gid(), inode.gid()))
                .withTimes(
                        Objects.requireNonNullElse(
                                request.accessed(), inode.times().accessed()),
                        Objects.requireNonNullElse(
                                request.modified(), inode.times().modified()),
                        tx.now()));
        return true;
    }

    static void setXattr(Transaction tx, Request.SetXattr request) {
        Inode inode = tx.inode(request.inode());
        List<Inode.Xattr> all = new ArrayList<>(inode.xattrs());
        boolean existed = all.removeIf(xattr -> xattr.name().equals(request.name()));
        if (existed && (request.flags() & Request.SetXattr.CREATE) != 0) {
            throw Errno.EEXIST.exception();
        }
        if (!existed && (request.value() == null || (request.flags() & Request.SetXattr.REPLACE) != 0)) {
            throw Errno.ENODATA.exception();
        }
        if (request.value() != null) {
            all.add(new Inode.Xattr(request.name(), request.value()));
        }
        if (all.size() > MAX_XATTRS
                || all.stream()
                                .mapToInt(xattr ->
                                        xattr.name().length() + xattr.value().length())
                                .sum()
                        > MAX_XATTR_BYTES) {
            throw Errno.ENOSPC.exception();
        }
        tx.put(inode.withXattrs(all).changedAt(tx.now()));
    }
}
