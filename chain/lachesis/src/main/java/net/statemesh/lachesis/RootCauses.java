// SPDX-License-Identifier: Apache-2.0
package net.statemesh.lachesis;

import java.util.ArrayList;
import java.util.List;

/**
 * Caches, for each root of each frame, its forkless causes in the preceding frame, as indexes in {@link Frames#roots}.
 * Entries are kept while an election can need them.
 */
final class RootCauses {
    private static final int[] NO_CAUSES = {};

    private final List<List<int[]>> ofFrame = new ArrayList<>();
    private int forgottenUpTo;

    RootCauses() {
        ofFrame.add(List.of());
    }

    /** Appends the causes of the frame's next root. */
    void add(int frame, int[] causes) {
        while (ofFrame.size() <= frame) {
            ofFrame.add(new ArrayList<>());
        }
        if (frame > forgottenUpTo) {
            ofFrame.get(frame).add(causes);
        }
    }

    int[] of(int frame, int index) {
        return ofFrame.get(frame).get(index);
    }

    /** Discards the entries up to this frame, and ignores later additions to those frames. */
    void forgetUpTo(int frame) {
        while (forgottenUpTo < frame) {
            forgottenUpTo++;
            if (forgottenUpTo < ofFrame.size()) {
                ofFrame.set(forgottenUpTo, List.of());
            }
        }
    }

    /** Returns the causes of a root in frame 1. */
    static int[] none() {
        return NO_CAUSES;
    }
}
