// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.model;

/**
 * An advisory lock. flock and fcntl locks do not conflict with each other.
 *
 * @param owner the kernel's identifier of the process or open file
 * @param handle the open file through which the lock was taken
 * @param last the last locked byte
 */
public record RangeLock(
        long session, long owner, long handle, boolean flock, Mode mode, long first, long last, int pid) {
    /** In the order of F_RDLCK, F_WRLCK and F_UNLCK. */
    public enum Mode {
        SHARED,
        EXCLUSIVE,
        UNLOCKED
    }

    public RangeLock within(long newFirst, long newLast) {
        return new RangeLock(session, owner, handle, flock, mode, newFirst, newLast, pid);
    }

    public RangeLock of(long newSession) {
        return new RangeLock(newSession, owner, handle, flock, mode, first, last, pid);
    }
}
