// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.head;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.head.HeadStatus;
import net.statemesh.storage.catalog.View;

/** The volumes that this node is the head of: for a user, or because somebody has to rebuild, scrub and cut snapshots while there is none. */
public final class Heads implements AutoCloseable {
    private final Neighbourhood around;
    private final Map<String, Tenure> tenures = new HashMap<>();

    public Heads(Neighbourhood around) {
        this.around = around;
    }

    /** Returns at once; see {@link Claim} for the last two. */
    public AttachedVolume attach(String volume, VolumeKey key, long attachment, boolean isResumed) {
        return attach(new Claim(volume, attachment, key.check(), isResumed), key);
    }

    /** Attaches a volume even if another node is using it. That node is fenced. */
    public AttachedVolume takeOver(String volume, VolumeKey key, long attachment) {
        return attach(new Claim(volume, attachment, key.check(), false, true), key);
    }

    private synchronized AttachedVolume attach(Claim claim, VolumeKey key) {
        String volume = claim.volume();
        Optional.ofNullable(tenures.get(volume)).ifPresent(before -> before.end("gets a user on this node"));
        Tenure tenure = new Tenure(around, claim);
        tenures.put(volume, tenure);
        return new AttachedVolume(tenure, key);
    }

    public synchronized Map<String, HeadStatus> statuses() {
        tenures.values().removeIf(tenure -> tenure.ended.isDone());
        Map<String, HeadStatus> all = new HashMap<>();
        tenures.forEach((volume, tenure) -> tenure.status().ifPresent(status -> all.put(volume, status)));
        return all;
    }

    /** The answer to a report that named the heads of these volumes. */
    public synchronized void learn(View view, Set<String> reported) {
        tenures.forEach((id, tenure) -> {
            Optional<VolumeState> state = view.find(id);
            state.ifPresent(tenure::learn);
            if (state.isEmpty() && reported.contains(id)) {
                tenure.end("was deleted");
            }
        });
        view.unattended().forEach(id -> tenures.computeIfAbsent(id, _ -> new Tenure(around, Claim.ofCaretaker(id))));
    }

    @Override
    public synchronized void close() {
        tenures.values().forEach(tenure -> tenure.end("loses its head: the storage service ends"));
        tenures.values().forEach(tenure -> tenure.ended.join());
    }
}
