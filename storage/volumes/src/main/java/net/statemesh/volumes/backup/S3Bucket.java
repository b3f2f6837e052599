// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.backup;

import java.io.IOException;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.s3.S3Access;
import net.statemesh.s3.S3Connection;
import net.statemesh.s3.S3Folder;

/** A backup folder in a bucket of any S3-compatible store. */
public final class S3Bucket implements Bucket {
    private static final int MAX_LISTED = 2 * BackupFolder.MAX_EXTENTS;

    private final String url;
    private final S3Folder folder;

    /**
     * Connects to a folder. With {@code mayBeNear}, customers may use plain HTTP, and addresses of private networks or
     * of this machine.
     */
    public S3Bucket(String url, BackupAccess access, boolean mayBeNear) throws IOException {
        this(url, access, mayBeNear, new S3Connection());
    }

    S3Bucket(String url, BackupAccess access, boolean mayBeNear, S3Connection connection) throws IOException {
        this.url = url;
        S3Access keys = new S3Access(
                access.region(),
                access.accessKey(),
                access.secretKey(),
                access.sessionToken(),
                access.caBundle(),
                access.virtualHosted());
        folder = new S3Folder("backup URL", url, keys, mayBeNear, connection);
    }

    @Override
    public Optional<byte[]> get(String name, int maxBytes) throws IOException {
        return folder.get(name, maxBytes);
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        folder.put(name, content);
    }

    @Override
    public void delete(String name) throws IOException {
        folder.delete(name);
    }

    @Override
    public NavigableSet<String> list(String prefix) throws IOException {
        NavigableSet<String> names = new TreeSet<>();
        folder.list(prefix, false, object -> {
            names.add(object.name());
            return names.size() <= MAX_LISTED;
        });
        if (names.size() > MAX_LISTED) {
            throw new IOException(url + " has more than " + MAX_LISTED
                    + " objects: give each volume its own folder, or keep fewer backups");
        }
        return names;
    }

    @Override
    public void close() {
        folder.close();
    }
}
