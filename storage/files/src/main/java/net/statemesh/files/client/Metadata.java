// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.client;

import java.util.ArrayList;
import java.util.List;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.DirectoryEntry;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.Extent;
import net.statemesh.files.model.Fact;
import net.statemesh.files.model.Inode;
import net.statemesh.files.model.Request;

/**
 * Reads committed metadata from the cache, or else from the service. While the service is unreachable, the cache can be
 * out of date.
 */
record Metadata(ServiceLink link, MetadataCache cache) {
    Inode inode(long id) {
        link.leases.awaitCache();
        Inode cached = cache.inode(id);
        return cached != null
                ? cached
                : link.query(new Request.GetInode(id))
                        .first(Fact.Attributes.class)
                        .inode();
    }

    DirectoryEntry entry(long parent, Bytes name) {
        if (name.length() > DirectoryEntry.MAX_NAME_BYTES) {
            throw Errno.ENAMETOOLONG.exception();
        }
        link.leases.awaitCache();
        DirectoryEntry cached = cache.entry(parent, name);
        return cached != null
                ? cached
                : link.query(new Request.Lookup(parent, name))
                        .first(Fact.Named.class)
                        .entry();
    }

    List<DirectoryEntry> entries(long inode, long after) {
        link.leases.awaitCache();
        List<DirectoryEntry> cached = cache.entries(inode, after);
        return cached != null
                ? cached
                : link.query(new Request.ListDirectory(inode, after))
                        .all(Fact.Named.class)
                        .map(Fact.Named::entry)
                        .toList();
    }

    /** Returns extents and holes that cover the range exactly. */
    List<Extent> extents(long inode, long from, long to) {
        List<Extent> parts = new ArrayList<>();
        for (long position = from; position < to; position = parts.getLast().end()) {
            List<Extent> known = cache.extents(inode, position, to);
            if (known.isEmpty()) {
                ExtentMap fetched = new ExtentMap();
                link.query(new Request.GetExtents(inode, position))
                        .first(Fact.Mapped.class)
                        .extents()
                        .forEach(fetched::overlay);
                known = fetched.known(position, to);
            }
            parts.addAll(known);
        }
        return parts;
    }
}
