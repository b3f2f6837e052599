// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.store;

/** The files of one copy, by number. Each method may throw {@link DiskException}. What was not synced may be lost or torn by a power cut. */
public interface Disk {
    /** Negative, because format 1 gave all other numbers away. */
    int LOCATIONS = -1;

    int JOURNAL = 0;
    int LABEL = 1;
    int DATA = 2;
    int SEALS = 3;

    /** The map of view n is this plus n. */
    int FIRST_MAP = 4;

    /** What was never written is zeros. */
    byte[] read(int file, long offset, int length);

    void write(int file, long offset, byte[] bytes, int from, int length);

    default void write(int file, long offset, byte[] bytes) {
        write(file, offset, bytes, 0, bytes.length);
    }

    void sync(int file);

    long length(int file);

    /** Gives room back where the file system can; the content there is undefined from then on. */
    void discard(int file, long offset, int length);

    /** Lasts at once. */
    void delete(int file);
}
