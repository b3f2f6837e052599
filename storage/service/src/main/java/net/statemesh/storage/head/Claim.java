// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.head;

/**
 * A request to become the primary of a volume.
 *
 * @param attachment a random id for each mount; 0 for a maintenance primary
 * @param isResumed whether the mount already exists; it then fails if another mount has used the volume since,
 *     because its caches would be stale
 * @param isForced whether its first epoch fences a primary that still serves another mount
 */
public record Claim(String volume, long attachment, String keyCheck, boolean isResumed, boolean isForced) {
    public Claim(String volume, long attachment, String keyCheck, boolean isResumed) {
        this(volume, attachment, keyCheck, isResumed, false);
    }

    static Claim forMaintenance(String volume) {
        return new Claim(volume, 0, "", false);
    }

    boolean hasUser() {
        return attachment != 0;
    }
}
