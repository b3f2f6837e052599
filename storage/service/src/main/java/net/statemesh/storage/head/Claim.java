// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.head;

/**
 * Why a node wants to be a volume's head.
 *
 * @param attachment drawn for each use of the volume; 0 for a head that only looks after the copies
 * @param isResumed whether that use has begun already: then it ends if anybody else has used the volume since, because its caches would be wrong
 * @param isForced whether its first epoch fences a primary that is still serving another user
 */
public record Claim(String volume, long attachment, String keyCheck, boolean isResumed, boolean isForced) {
    public Claim(String volume, long attachment, String keyCheck, boolean isResumed) {
        this(volume, attachment, keyCheck, isResumed, false);
    }

    static Claim ofCaretaker(String volume) {
        return new Claim(volume, 0, "", false);
    }

    boolean hasUser() {
        return attachment != 0;
    }
}
