// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.head;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.head.HeadStatus;
import net.statemesh.storage.catalog.View;

/**
 * Manages the primaries on this node, at most one per volume. A primary either serves a mount, or only rebuilds, scrubs
 * and takes snapshots of an unused volume. This class is thread-safe. Each attachment needs its own {@link VolumeKey}
 * instance.
 */
public final class Heads implements AutoCloseable {
    private final Neighbourhood around;
    private final Map<String, VolumeAttachment> attachments = new HashMap<>();

    public Heads(Neighbourhood around) {
        this.around = around;
    }

    /**
     * Ends any earlier attachment on this node, and returns immediately. {@link Claim} describes the last two
     * parameters.
     */
    public AttachedVolume attach(String volume, VolumeKey key, long attachment, boolean isResumed) {
        return attach(new Claim(volume, attachment, key.check(), isResumed), key);
    }

    /** Attaches a volume even if another node is using it. That node is fenced. */
    public AttachedVolume takeOver(String volume, VolumeKey key, long attachment) {
        return attach(new Claim(volume, attachment, key.check(), false, true), key);
    }

    private synchronized AttachedVolume attach(Claim claim, VolumeKey key) {
        String volume = claim.volume();
        Optional.ofNullable(attachments.get(volume))
                .ifPresent(before -> before.end("has a new attachment on this node"));
        VolumeAttachment volumeAttachment = new VolumeAttachment(around, claim);
        attachments.put(volume, volumeAttachment);
        return new AttachedVolume(volumeAttachment, key);
    }

    public synchronized Map<String, HeadStatus> statuses() {
        attachments.values().removeIf(volumeAttachment -> volumeAttachment.ended.isDone());
        Map<String, HeadStatus> all = new HashMap<>();
        attachments.forEach(
                (volume, volumeAttachment) -> volumeAttachment.status().ifPresent(status -> all.put(volume, status)));
        return all;
    }

    /** Applies the catalog's response to a report that listed the primaries in {@code reported}. */
    public synchronized void learn(View view, Set<String> reported) {
        attachments.forEach((id, volumeAttachment) -> {
            Optional<VolumeState> state = view.find(id);
            state.ifPresent(volumeAttachment::learn);
            if (state.isEmpty() && reported.contains(id)) {
                volumeAttachment.end("was deleted");
            }
        });
        view.unattended()
                .forEach(id ->
                        attachments.computeIfAbsent(id, _ -> new VolumeAttachment(around, Claim.forMaintenance(id))));
    }

    @Override
    public synchronized void close() {
        attachments
                .values()
                .forEach(volumeAttachment ->
                        volumeAttachment.end("lost its primary, because the storage service is stopping"));
        attachments.values().forEach(volumeAttachment -> volumeAttachment.ended.join());
    }
}
