// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.model;

/** The limits of a file system. 0 means no limit. */
public record Quota(long bytes, long inodes) {
    public static final Quota NONE = new Quota(0, 0);

    public Quota {
        if (bytes < 0 || inodes < 0) {
            throw new IllegalArgumentException("a quota must be 0 or more, not " + Math.min(bytes, inodes));
        }
    }
}
