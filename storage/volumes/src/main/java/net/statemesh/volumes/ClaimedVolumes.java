// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Labels;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeNames;

/** Maps claims to volumes. A claim can get only a volume of its own project. */
final class ClaimedVolumes {
    /** Annotation of a Volume: the UID of the claim from which it took its label. */
    private static final String CLAIM_UID = ApiGroup.GROUP + "/claim-uid";

    /** The application label of a Volume whose claim has none, because a restore or a user created the claim. */
    static final String ANY_APPLICATION = "";

    private static final Comparator<Volume> BY_LAST_USE = Comparator.comparing(
                    (Volume volume) -> volume.getStatus().deletedAt().isEmpty())
            .thenComparing(volume -> volume.getStatus().deletedAt());

    private ClaimedVolumes() {}

    /** Returns the claims by {@code project/volume}. If two name the same volume, the bound one keeps it. */
    static Map<String, PersistentVolumeClaim> of(List<PersistentVolumeClaim> claims, List<Volume> volumes) {
        Map<String, PersistentVolumeClaim> claimed = new HashMap<>();
        claims.stream()
                .sorted(Comparator.comparing(
                                (PersistentVolumeClaim claim) -> claim.getSpec().getVolumeName() == null)
                        .thenComparing(claim -> claim.getStatus() == null
                                || !"Bound".equals(claim.getStatus().getPhase()))
                        .thenComparing(claim -> claim.getMetadata().getCreationTimestamp()))
                .forEach(claim -> {
                    String project = claim.getMetadata().getNamespace() + "/";
                    String id = Optional.ofNullable(claim.getSpec().getVolumeName())
                            .or(() -> volumes.stream()
                                    .filter(volume -> wasTakenFrom(claim, volume))
                                    .sorted(BY_LAST_USE.reversed())
                                    .map(volume -> volume.getMetadata().getName())
                                    .filter(each -> !claimed.containsKey(project + each))
                                    .findFirst())
                            .orElse(newId(claim));
                    claimed.putIfAbsent(project + id, claim);
                });
        return claimed;
    }

    static String newId(PersistentVolumeClaim claim) {
        return VolumeNames.idOfClaim(claim.getMetadata().getUid());
    }

    /** A Volume is labelled once for each claim, so that the label does not return after {@code volumes delete}. */
    static boolean isLabelledFor(PersistentVolumeClaim claim, Volume volume) {
        return claim.getMetadata()
                .getUid()
                .equals(volume.getMetadata().getAnnotations().get(CLAIM_UID));
    }

    static boolean wasClaimed(Volume volume) {
        return volume.getMetadata().getAnnotations().containsKey(CLAIM_UID);
    }

    static ObjectMeta labelledFor(PersistentVolumeClaim claim, ObjectMeta volume) {
        ObjectMeta own = claim.getMetadata();
        return volume.edit()
                .addToLabels(Labels.APPLICATION, own.getLabels().getOrDefault(Labels.APPLICATION, ANY_APPLICATION))
                .addToAnnotations(CLAIM_UID, own.getUid())
                .build();
    }

    /**
     * Lets an application recover its data after its claim was deleted directly. {@code volumes delete} removes the
     * label to prevent this.
     */
    private static boolean wasTakenFrom(PersistentVolumeClaim claim, Volume volume) {
        String application = claim.getMetadata().getLabels().get(Labels.APPLICATION);
        String label = volume.getMetadata().getLabels().get(Labels.APPLICATION);
        return application != null
                && (application.equals(label) || ANY_APPLICATION.equals(label))
                && volume.getMetadata()
                        .getNamespace()
                        .equals(claim.getMetadata().getNamespace())
                && volume.getStatus() != null
                && volume.getStatus().claim().equals(claim.getMetadata().getName());
    }
}
