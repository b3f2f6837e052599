// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.head;

/**
 * Why a node wants to be a volume's head.
 *
 * @param attachment drawn for each use of the volume; 0 for a head that only looks after the copies
 * @param isResumed whether that use has begun already: then it ends if anybody else has used the volume since, because its caches would be wrong
 */
public record Claim(String volume, long attachment, String keyCheck, boolean isResumed) {
    static Claim ofCaretaker(String volume) {
        return new Claim(volume, 0, "", false);
    }

    boolean hasUser() {
        return attachment != 0;
    }
}
